package io.registrar.tck.fault;

import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * [For backend authors] The moment by which something must have happened, on the monotonic clock.
 *
 * <p>Lengths are multiplied by the system property {@code registrar.tck.timeFactor} (default 1), so
 * that one setting fits all tests to a slow machine. Immutable.
 */
public final class Deadline {
  private static final double FACTOR =
      Double.parseDouble(System.getProperty("registrar.tck.timeFactor", "1"));
  private static final long POLL_NANOS = 2_000_000;

  private final io.registrar.spi.support.Deadline end;

  private Deadline(Duration length) {
    this.end = io.registrar.spi.support.Deadline.after(length);
  }

  /** A deadline this long from now, times the factor. */
  public static Deadline after(Duration length) {
    return new Deadline(scaled(length));
  }

  /** A length of time times the factor. */
  public static Duration scaled(Duration length) {
    return Duration.ofNanos((long) (length.toNanos() * FACTOR));
  }

  /** The time left; zero if it has passed. */
  public Duration left() {
    return end.left();
  }

  public boolean hasPassed() {
    return end.hasPassed();
  }

  /**
   * Waits until the condition holds.
   *
   * @param what names the condition in the failure
   * @throws AssertionError if it does not hold in time, or the thread is interrupted
   */
  public void await(String what, BooleanSupplier condition) {
    awaitUninterrupted(
        what,
        () -> {
          if (condition.getAsBoolean()) {
            return true;
          }
          if (Thread.currentThread().isInterrupted()) {
            throw new AssertionError("interrupted while waiting until " + what);
          }
          return false;
        });
  }

  /**
   * Like {@link #await}, but ignores interrupts and leaves the flag unchanged.
   *
   * @param what names the condition in the failure
   * @throws AssertionError if it does not hold in time
   */
  public void awaitUninterrupted(String what, BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      if (hasPassed()) {
        throw new TooLate("did not happen within " + end.length() + ": " + what);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  @Override
  public String toString() {
    return left() + " left of " + end.length();
  }
}
