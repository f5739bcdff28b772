package io.registrar.spi;

import java.time.Duration;
import java.util.Optional;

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

  /**
   * Why the lease was lost, if the storage knows. The master asks once after the leadership has
   * ended, and tells its operator "its lease was lost: " and this text. The text has no full stop
   * and holds no secret.
   *
   * <p>Reads from memory, and neither blocks nor throws. The master has already stopped serving
   * when it asks. Without an answer in 100 ms, it gives its listeners a general reason, as it does
   * if the answer is blank or the method throws. So note the reason in a volatile field before
   * {@link #awaitEnd} returns. The master does not ask about a lease that it has released itself,
   * and if a commit is fenced before the lease ends, it reports that instead. A program finds the
   * text in the {@code explanation()} of the {@code LeaderEnd} that its listener receives.
   *
   * @return empty by default
   * @since 1.7.0
   */
  default Optional<String> whyLost() {
    return Optional.empty();
  }

  /** The same as {@link #resign()}. */
  @Override
  default void close() {
    resign();
  }
}
