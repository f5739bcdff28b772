package io.registrar.log.internal.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A flat directory of files. Thread-safe, but each file is used by one thread at a time.
 *
 * <p>Creations, renames and deletions are durable when {@link #sync} returns. Until then, each may
 * or may not be durable, independently of the others.
 */
interface Directory {
  /** The names of all files, in no order. */
  List<String> names() throws IOException;

  /** Creates an empty file, replacing any file of that name. */
  SegmentFile create(String name) throws IOException;

  /** Opens a file to be read and written. */
  SegmentFile open(String name) throws IOException;

  /** Opens a file read-only. It stays readable after deletion. */
  SegmentFile openToRead(String name) throws IOException;

  /** Renames atomically. Throws {@link IOException} if the target exists. */
  void rename(String from, String to) throws IOException;

  /** Deletes a file. */
  void delete(String name) throws IOException;

  /** Makes the names durable. */
  void sync() throws IOException;

  /** The newest segment format supported in this directory. */
  default int newestFormat() {
    return SegmentHeader.FORMAT;
  }

  /** A file's path, for messages. */
  Path path(String name);
}
