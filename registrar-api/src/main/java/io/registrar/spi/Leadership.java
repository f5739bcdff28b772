package io.registrar.spi;

import java.time.Duration;

/**
 * [For backend authors] A lease that was won, renewed by the storage until it is resigned, lost, or
 * its storage closed. All methods may be called by any thread.
 */
public interface Leadership extends AutoCloseable {
  /**
   * Waits for the leadership to end.
   *
   * @param timeout how long to wait; zero to poll
   * @return true if the leadership has ended; false if it had not when the time ran out
   */
  boolean awaitEnd(Duration timeout) throws InterruptedException;

  /**
   * Releases the lease, so that another candidate can lead immediately (rule 8.3). Idempotent; does
   * not throw. Blocks for at most 5 seconds; a lease not released by then is left to expire.
   */
  void resign();

  /** The same as {@link #resign()}. */
  @Override
  default void close() {
    resign();
  }
}
