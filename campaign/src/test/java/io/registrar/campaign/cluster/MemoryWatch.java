package io.registrar.campaign.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.campaign.check.Violation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads a master's log for an {@code OutOfMemoryError}. Nothing else shows every one: a JVM exits
 * for a full heap, but not for a lack of direct memory. Not thread-safe.
 */
public final class MemoryWatch {
  private final Path log;
  private long seen;

  public MemoryWatch(Path log) {
    this.log = log;
  }

  /** The first in the whole lines that have come since the last call. */
  public Optional<Violation> look() throws IOException {
    if (Files.notExists(log)) {
      return Optional.empty();
    }
    byte[] added;
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(seen);
      added = in.readAllBytes();
    }
    int whole = added.length;
    while (whole > 0 && added[whole - 1] != '\n') {
      whole--;
    }
    seen += whole;
    return new String(added, 0, whole, UTF_8)
        .lines()
        .filter(line -> line.contains("OutOfMemoryError"))
        .findFirst()
        .map(line -> new Violation("a master has run out of memory", log.getFileName(), line));
  }
}
