package io.registrar.log.internal.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A written entry is definitely lost or corrupt, so a retry cannot help. Any other read failure
 * alone proves nothing about the disk's contents.
 */
public final class DamagedEntryException extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable Path file;

  DamagedEntryException(String message, @Nullable Path file) {
    super(message);
    this.file = file;
  }

  /** The segment that should hold the entry; empty if the store knows of none. */
  public Optional<Path> file() {
    return Optional.ofNullable(file);
  }
}
