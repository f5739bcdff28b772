package io.registrar.internal.tools.flag;

import io.registrar.internal.base.option.OptionNames;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The flags that select a registry, in a form that means the same in any directory and shell. */
public final class LocationFlags {
  private static final Pattern SPECIAL_IN_SHELLS = Pattern.compile("[\\s;&|<>()$`\"'\\\\*]");

  private LocationFlags() {}

  /**
   * The options that are paths, resolved in this process's directory.
   *
   * @throws IllegalArgumentException if an option is malformed
   */
  public static Map<String, Path> paths(StorageProvider provider, Map<String, String> options) {
    Map<String, Path> paths = new TreeMap<>();
    for (StorageOption<?> option : provider.options()) {
      String text = options.get(option.name());
      if (text != null && option.read(text) instanceof Path path) {
        paths.put(option.name(), path.toAbsolutePath());
      }
    }
    return paths;
  }

  /** The options, with absolute paths in place of relative ones. */
  public static Map<String, String> absolute(
      StorageProvider provider, Map<String, String> options) {
    Map<String, String> resolved = new TreeMap<>(options);
    paths(provider, options).forEach((name, path) -> resolved.put(name, path.toString()));
    return resolved;
  }

  /** The flags as an operator types them. */
  public static String text(
      StorageProvider provider,
      Map<String, String> options,
      TargetName registry,
      Optional<Path> workDirectory) {
    StringBuilder flags = new StringBuilder("--registry=").append(provider.name());
    absolute(provider, options).forEach((name, text) -> flags.append(flag(name, text)));
    if (registry.needsFlag()) {
      flags.append(flag("registry_name", registry.name().text()));
    }
    String directory = workDirectory.map(path -> path.toAbsolutePath().toString()).orElse("PATH");
    return flags.append(flag("work_dir", directory)).toString();
  }

  /** Normalizes a flag's name: {@code --work-dir=/a-b} becomes {@code --work_dir=/a-b}. */
  public static String underscored(String argument) {
    int equals = argument.indexOf('=');
    int end = equals < 0 ? argument.length() : equals;
    return argument.startsWith("--")
        ? "--" + OptionNames.normal(argument.substring(2, end)) + argument.substring(end)
        : argument;
  }

  private static String flag(String name, String value) {
    boolean plain = !SPECIAL_IN_SHELLS.matcher(value).find();
    return " --" + name + "=" + (plain ? value : "'" + value.replace("'", "'\\''") + "'");
  }
}
