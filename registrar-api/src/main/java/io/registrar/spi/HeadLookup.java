package io.registrar.spi;

import java.time.Duration;

/**
 * [For backend authors] Optionally implemented by a {@link Storage} whose {@code read} must fetch
 * all records before it returns. The registrar uses it to validate a registry before it fences, and
 * to find out whether a standby's copy is current.
 */
public interface HeadLookup {
  /** The version, epoch and header that a {@link Snapshot} would have. */
  record Head(long version, long epoch, Header header) {}

  /**
   * Reads the head without the records. Has the guarantees and exceptions of {@link Storage#read}
   * (rule 4.2): it fences nobody, and reflects every commit acknowledged before the call.
   */
  Head readHead(Duration timeout) throws StorageException;
}
