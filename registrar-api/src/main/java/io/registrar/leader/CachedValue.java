package io.registrar.leader;

import io.registrar.RecoveryException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * What was read last. It is read anew, by one caller at a time, when it is asked for and older than
 * it may be; the others get the last reading meanwhile, so that an engine that is slow holds up one
 * thread alone. Thread-safe.
 */
final class CachedValue<T> {
  /** For the first reading the others wait, but not for long. */
  private static final long FIRST_WITHIN_MILLIS = 1_000;

  private final Source<T> source;
  private final Duration maxAge;
  private final ReentrantLock reading = new ReentrantLock();
  private volatile Optional<Reading<T>> latest = Optional.empty();

  CachedValue(Source<T> source, Duration maxAge) {
    this.source = source;
    this.maxAge = maxAge;
  }

  /** Where it is read; blocks for a bounded time. */
  @FunctionalInterface
  interface Source<T> {
    /**
     * Reads it.
     *
     * @param last what was read before, which may still hold
     */
    T read(Optional<T> last) throws StorageException, RecoveryException;
  }

  /**
   * A value, and when its reading began: it is no older than that.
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
   * A reading; an older one than it should be only while another caller reads.
   *
   * @throws UnavailableException if it cannot be read, for whatever reason
   */
  Reading<T> get() throws UnavailableException {
    Optional<Reading<T>> last = young();
    if (last.isPresent()) {
      return last.get();
    }
    if (!begin(latest.isPresent() ? 0 : FIRST_WITHIN_MILLIS)) {
      return latest.orElseThrow(() -> new UnavailableException("the storage has not answered yet"));
    }
    try {
      Optional<Reading<T>> meanwhile = young();
      return meanwhile.isPresent() ? meanwhile.get() : read();
    } finally {
      reading.unlock();
    }
  }

  private Optional<Reading<T>> young() {
    return latest.filter(last -> last.age().compareTo(maxAge) <= 0);
  }

  private Reading<T> read() throws UnavailableException {
    long begun = System.nanoTime();
    try {
      Reading<T> now = new Reading<>(source.read(latest.map(Reading::value)), begun);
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
      throw new UnavailableException("interrupted while another asked the storage", e);
    }
  }
}
