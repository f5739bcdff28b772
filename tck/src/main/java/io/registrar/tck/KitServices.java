package io.registrar.tck;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;

/**
 * The kit's guards that JUnit finds by service files. JUnit has such a file too, so a jar that was
 * packed without merging them lacks a guard, and would let skipped rules pass in silence.
 */
final class KitServices {
  private static final Map<Class<?>, Class<?>> GUARDS =
      Map.of(
          TestExecutionListener.class, SkippedRules.class,
          LauncherSessionListener.class, SkippedRules.class,
          PostDiscoveryFilter.class, DisabledKits.class);

  private KitServices() {}

  /** A warning, if this loader's service files lack a guard. */
  static Optional<String> missingFrom(ClassLoader loader) {
    List<String> files =
        GUARDS.entrySet().stream()
            .filter(
                guard ->
                    ServiceLoader.load(guard.getKey(), loader).stream()
                        .noneMatch(listed -> listed.type() == guard.getValue()))
            .map(guard -> "META-INF/services/" + guard.getKey().getName())
            .sorted()
            .toList();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Rules that JUnit skips will not fail this run, because the kit's lines are missing"
                + " from "
                + String.join(" and ", files)
                + ": when you pack the kit into one jar, merge the service files (see"
                + " docs/packaging.md).");
  }
}
