package io.registrar.internal;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A storage that keeps files open on this machine. Writes to a file that somebody has deleted still
 * succeed, and are gone at the next start, so only a look at the directory shows that.
 */
public interface LocalFiles {
  /** A file that the storage is using, and that is no longer in its directory. May block. */
  Optional<Path> deletedFile();
}
