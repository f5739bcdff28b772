package io.registrar.tck;

import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * The retry budget of one call. A storage may occasionally report that it is unavailable without
 * breaking a rule. The call is attempted at most twelve times, within its timeout; retries are
 * counted for the report. Used by one thread.
 */
final class RetryBudget {
  /** At a failure rate of one in five, twelve consecutive failures occur once in 200 million. */
  private static final int ATTEMPTS = 12;

  private static final long FIRST_PAUSE_NANOS = 50_000;
  private static final long LONGEST_PAUSE_NANOS = 100_000_000;
  private static final Map<String, LongAdder> RETRIES = new ConcurrentHashMap<>();

  private final String call;
  private final Deadline deadline;
  private long pause = FIRST_PAUSE_NANOS;
  private int attempts;

  /**
   * Creates the budget for one call.
   *
   * @param call its name, for the count
   * @param time after which it is not retried
   */
  RetryBudget(String call, Duration time) {
    this.call = call;
    deadline = Deadline.after(time);
  }

  /** A call on a storage that returns a value. */
  @FunctionalInterface
  interface Call<T> {
    T make() throws StorageException;
  }

  /** Retries a call while it fails as unavailable and the budget lasts. */
  static <T> T with(String name, Duration time, Call<T> call) throws StorageException {
    RetryBudget retryBudget = new RetryBudget(name, time);
    while (true) {
      try {
        return call.make();
      } catch (UnavailableException e) {
        retryBudget.retryAfter(e);
      }
    }
  }

  /** Returns after a pause if the call should be retried; otherwise throws the failure. */
  <E extends StorageException> void retryAfter(E failure) throws E {
    attempts++;
    if (attempts == ATTEMPTS || deadline.hasPassed()) {
      throw failure;
    }
    RETRIES.computeIfAbsent(call, name -> new LongAdder()).increment();
    // Back off, to give the storage time to recover.
    LockSupport.parkNanos(pause);
    pause = Math.min(LONGEST_PAUSE_NANOS, 2 * pause);
  }

  /** The number of retries so far in this process, by call name. */
  static Map<String, Long> retries() {
    Map<String, Long> counts = new TreeMap<>();
    RETRIES.forEach((name, count) -> counts.put(name, count.sum()));
    return counts;
  }
}
