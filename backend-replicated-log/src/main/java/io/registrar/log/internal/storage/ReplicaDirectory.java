package io.registrar.log.internal.storage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A replica's directory, held exclusively by this process: the active files and those set aside.
 * Used by one thread at a time.
 */
interface ReplicaDirectory extends AutoCloseable {
  /** The files in use. */
  Directory current();

  /** The files that were last set aside, if ever. */
  Optional<Directory> lastSetAside() throws IOException;

  /**
   * Moves the active files aside under a new name, leaving none. Atomic even on power loss, and
   * durable on return. Nothing is deleted. Does nothing if there is no segment.
   */
  void setAside() throws IOException;

  /** See {@link RecordStore#anotherDirectory}. */
  default Optional<Path> another() {
    return Optional.empty();
  }

  /** See {@link RecordStore#requireOwnLock}. */
  default void requireOwnLock() throws IOException {}

  /** The path, for messages. */
  Path path();

  /** Releases the directory. Idempotent. */
  @Override
  void close() throws IOException;
}
