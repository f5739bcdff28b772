package io.registrar.internal.base.disk;

import java.io.IOException;
import java.nio.file.Path;

/** Names the file of a failed read, write or sync, of which Java gives only the system's words. */
public final class FileErrors {
  private FileErrors() {}

  /** A subclass is returned as it is: it names its file, or callers act on its type. */
  public static IOException named(Path file, IOException failure) {
    return failure.getClass() == IOException.class
        ? new IOException(file + ": " + failure.getMessage(), failure)
        : failure;
  }
}
