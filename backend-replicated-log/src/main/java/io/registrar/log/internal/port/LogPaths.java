package io.registrar.log.internal.port;

import java.nio.file.Path;
import java.util.Locale;

/** Where a member keeps one registry's log. */
public record LogPaths(Path directory, Path ensembleFile) {
  /** Escapes capitals, so that no two registries share a file on a case-insensitive system. */
  public static LogPaths in(Path workDirectory, String registry) {
    String name = registry.replaceAll("[A-Z]", "+$0").toLowerCase(Locale.ROOT);
    return new LogPaths(
        workDirectory.resolve("replicated_log").resolve(name + ".log"),
        workDirectory.resolve("replicated_log." + name + ".ensemble"));
  }
}
