package io.registrar.leader;

import io.registrar.RecoveryException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Caches a value and refreshes it on access once it is too old. One caller refreshes while the
 * others get the stale value, so a slow engine blocks only one thread. Thread-safe.
 */
final class CachedValue<T> {
  /** How long other callers wait for the first value. */
  private static final long FIRST_WITHIN_MILLIS = 1_000;

  private final Source<T> source;
  private final Duration maxAge;
  private final ReentrantLock reading = new ReentrantLock();
  private volatile Optional<Reading<T>> latest = Optional.empty();

  CachedValue(Source<T> source, Duration maxAge) {
    this.source = source;
    this.maxAge = maxAge;
  }

  /** Loads the value; blocks for a bounded time. */
  @FunctionalInterface
  interface Source<T> {
    T read() throws StorageException, RecoveryException;
  }

  /**
   * A value and the start time of its read, which bounds its age.
   *
   * @param begun by {@link System#nanoTime}
   */
  record Reading<T>(T value, long begun) {
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - begun);
    }
  }

  /** The last reading, if there was one, however old. Does not block. */
  Optional<Reading<T>> latest() {
    return latest;
  }

  /**
   * Returns the value, which exceeds the maximum age only while another caller refreshes it.
   *
   * @throws UnavailableException if it cannot be read, for whatever reason
   */
  Reading<T> get() throws UnavailableException {
    Optional<Reading<T>> last = fresh();
    if (last.isPresent()) {
      return last.get();
    }
    if (!begin(latest.isPresent() ? 0 : FIRST_WITHIN_MILLIS)) {
      return latest.orElseThrow(() -> new UnavailableException("the storage has not answered yet"));
    }
    try {
      Optional<Reading<T>> meanwhile = fresh();
      return meanwhile.isPresent() ? meanwhile.get() : read();
    } finally {
      reading.unlock();
    }
  }

  private Optional<Reading<T>> fresh() {
    return latest.filter(last -> last.age().compareTo(maxAge) <= 0);
  }

  private Reading<T> read() throws UnavailableException {
    long begun = System.nanoTime();
    try {
      Reading<T> now = new Reading<>(source.read(), begun);
      latest = Optional.of(now);
      return now;
    } catch (StorageException | RecoveryException e) {
      throw new UnavailableException(String.valueOf(e.getMessage()), e);
    }
  }

  private boolean begin(long withinMillis) throws UnavailableException {
    try {
      return reading.tryLock() || reading.tryLock(withinMillis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException(
          "interrupted while waiting for another thread's storage read", e);
    }
  }
}
