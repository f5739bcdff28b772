package io.registrar.spring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Only a shell expands {@code ~}; in a property it names a directory below the current one. It is
 * not expanded here either, or a rollback to an earlier release would open an empty registry.
 */
final class TildePaths {
  private static final Logger LOG = LoggerFactory.getLogger(TildePaths.class);
  private static final Pattern HOME = Pattern.compile("~([/\\\\].*)?");

  private TildePaths() {}

  /**
   * @throws IllegalArgumentException if the work directory begins so, and is not in use yet
   */
  static void check(String work) {
    if (!HOME.matcher(work).matches()) {
      return;
    }
    if (!holdsData(Path.of(work))) {
      throw new IllegalArgumentException(
          "registrar.work-dir="
              + work
              + " would make a directory named ~, since only a shell expands that. Write "
              + inHome(work));
    }
    LOG.warn(
        "registrar.work-dir={} means {}, since only a shell expands ~. For your home directory,"
            + " stop this instance, move what is there, and write {}",
        work,
        Path.of(work).toAbsolutePath(),
        inHome(work));
  }

  private static String inHome(String path) {
    return "${user.home}" + path.substring(1);
  }

  private static boolean holdsData(Path directory) {
    if (Files.notExists(directory)) {
      return false;
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.findAny().isPresent();
    } catch (IOException e) {
      throw new UncheckedIOException("registrar.work-dir=" + directory + " cannot be read", e);
    }
  }
}
