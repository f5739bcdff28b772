package io.registrar.spi;

import java.time.Duration;

/**
 * [For backend authors] The commits after a version, in order (rule 9). Driven by one thread at a
 * time.
 */
public interface ChangeFeed extends AutoCloseable {
  /**
   * The next event.
   *
   * @param timeout how long to wait for one, more than zero
   * @throws UnavailableException if the storage cannot be reached; a later call resumes where this
   *     one left off
   * @throws ClosedException if the feed or its storage was closed, or the storage must be reopened
   */
  ChangeEvent next(Duration timeout) throws StorageException;

  /** Closes the feed and unblocks a waiting call. Idempotent; may be called by any thread. */
  @Override
  void close();
}
