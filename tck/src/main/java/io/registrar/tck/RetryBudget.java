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
 * What one call bears before it is given up: a storage may be unavailable now and then, and breaks
 * no rule by saying so. The call is made again, a dozen times at most and within its own time; how
 * often that was is counted for the report. Driven by one thread.
 */
final class RetryBudget {
  /** One that is unavailable one time in five is so a dozen times running once in 200 million. */
  private static final int ATTEMPTS = 12;

  private static final long FIRST_PAUSE_NANOS = 50_000;
  private static final long LONGEST_PAUSE_NANOS = 100_000_000;
  private static final Map<String, LongAdder> BORNE = new ConcurrentHashMap<>();

  private final String call;
  private final Deadline deadline;
  private long pause = FIRST_PAUSE_NANOS;
  private int attempts;

  /**
   * Patience with one call.
   *
   * @param call its name, for the count
   * @param time after which it is not made again
   */
  RetryBudget(String call, Duration time) {
    this.call = call;
    deadline = Deadline.after(time);
  }

  /** A call on a storage that gives something. */
  @FunctionalInterface
  interface Call<T> {
    T make() throws StorageException;
  }

  /** Makes a call until it is not answered by "unavailable", or patience is over. */
  static <T> T with(String name, Duration time, Call<T> call) throws StorageException {
    RetryBudget retryBudget = new RetryBudget(name, time);
    while (true) {
      try {
        return call.make();
      } catch (UnavailableException e) {
        retryBudget.bear(e);
      }
    }
  }

  /** Returns, after a pause, if the call is to be made again; else throws what it had ended in. */
  <E extends StorageException> void bear(E failure) throws E {
    attempts++;
    if (attempts == ATTEMPTS || deadline.hasPassed()) {
      throw failure;
    }
    BORNE.computeIfAbsent(call, name -> new LongAdder()).increment();
    // What was lost a moment ago may need another one to come back.
    LockSupport.parkNanos(pause);
    pause = Math.min(LONGEST_PAUSE_NANOS, 2 * pause);
  }

  /** How many failures were borne so far in this process, by the names of the calls. */
  static Map<String, Long> borne() {
    Map<String, Long> counts = new TreeMap<>();
    BORNE.forEach((name, count) -> counts.put(name, count.sum()));
    return counts;
  }
}
