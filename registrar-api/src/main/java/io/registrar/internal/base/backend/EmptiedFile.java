package io.registrar.internal.base.backend;

import java.nio.file.Path;
import java.util.Optional;

/**
 * How {@code Storage.deletedFile()} names a file that was emptied or overwritten in place. Its own
 * path exists, which would mean that it was replaced. So the storage names the contents that are
 * gone, by a path that does not exist.
 */
public final class EmptiedFile {
  private static final String CONTENTS = " (former contents)";

  private EmptiedFile() {}

  public static Path contentsOf(Path file) {
    return file.resolveSibling(file.getFileName() + CONTENTS);
  }

  /** The file whose {@link #contentsOf contents} this path names, if it names any. */
  public static Optional<String> namedBy(Path reported) {
    return Optional.of(reported.toString())
        .filter(it -> it.endsWith(CONTENTS))
        .map(it -> it.substring(0, it.length() - CONTENTS.length()));
  }
}
