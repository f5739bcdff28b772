package io.registrar.internal.elector.follow;

import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches a value and refreshes it on access once it is too old. One caller refreshes while the
 * others get the stale value, so a slow engine blocks only one thread. Thread-safe.
 */
public final class CachedValue<T> {
  /** How long other callers wait for the first value. */
  private static final long FIRST_WITHIN_MILLIS = 1_000;

  private static final Logger LOG = LoggerFactory.getLogger(CachedValue.class);

  private final Source<T> source;
  private final Duration maxAge;
  private final DeduplicatedWarning fault = new DeduplicatedWarning(LOG);
  private final ReentrantLock reading = new ReentrantLock();
  private volatile Optional<Reading<T>> latest = Optional.empty();
  private final AtomicReference<@Nullable FutureTask<Reading<T>>> background =
      new AtomicReference<>();
  private volatile boolean failed;
  private volatile long begun;

  public CachedValue(Source<T> source, Duration maxAge) {
    this.source = source;
    this.maxAge = maxAge;
  }

  /** Loads the value; blocks for a bounded time. */
  @FunctionalInterface
  public interface Source<T> {
    T read() throws StorageException, UnfitRegistryException;
  }

  /**
   * A value and the start time of its read, which bounds its age.
   *
   * @param begun by {@link System#nanoTime}
   */
  public record Reading<T>(T value, long begun) {
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - begun);
    }
  }

  /**
   * Returns the value, which exceeds the maximum age only while another caller refreshes it.
   *
   * @throws UnavailableException if it cannot be read, for whatever reason
   */
  public Reading<T> get() throws UnavailableException {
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

  /**
   * As {@link #get}, but a value beyond this age is of no use. The caller then waits for the read
   * that another has begun, unless the one before that has failed.
   *
   * @param wait how long a read can take
   */
  public Reading<T> getNoOlderThan(Duration oldest, Duration wait) throws UnavailableException {
    Reading<T> found = get();
    if (found.age().compareTo(oldest) <= 0) {
      return found;
    }
    if (!begin(failed ? 0 : wait.toMillis())) {
      throw new UnavailableException("the storage has not answered yet");
    }
    try {
      Optional<Reading<T>> meanwhile = latest.filter(last -> last.begun() != found.begun());
      if (meanwhile.isEmpty() && failed) {
        throw new UnavailableException("the storage has not answered");
      }
      return meanwhile.isPresent() ? meanwhile.get() : read();
    } finally {
      reading.unlock();
    }
  }

  /** Refreshes the value on another thread, unless one does so already, and waits a little. */
  public void refreshInBackground(Duration wait) {
    FutureTask<Reading<T>> next = new FutureTask<>(this::getForNobody);
    FutureTask<Reading<T>> running =
        background.updateAndGet(last -> last == null || last.isDone() ? next : last);
    if (running == next) {
      try {
        Daemons.start("registrar-refresh", next);
      } catch (Error e) { // or every later call would wait for this task
        background.set(null);
        throw e;
      }
    }
    try {
      Objects.requireNonNull(running).get(wait.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.trace("the value stays as old as it is", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** No caller learns of an unexpected failure, so the log must. */
  private Reading<T> getForNobody() throws UnavailableException {
    try {
      return get();
    } catch (RuntimeException | Error e) {
      fault.warn("a read in the background has failed, and is repeated", e);
      throw e;
    }
  }

  /** Whether the last read that has ended has failed. */
  public boolean hasFailed() {
    return failed;
  }

  /** Whether the last read succeeded, and none has been under way for longer than this. */
  public boolean isWorking(Duration slowest) {
    return !failed && !(reading.isLocked() && System.nanoTime() - begun > slowest.toNanos());
  }

  private Optional<Reading<T>> fresh() {
    return latest.filter(last -> last.age().compareTo(maxAge) <= 0);
  }

  private Reading<T> read() throws UnavailableException {
    begun = System.nanoTime();
    try {
      Reading<T> now = new Reading<>(source.read(), begun);
      latest = Optional.of(now);
      failed = false;
      return now;
    } catch (StorageException | UnfitRegistryException e) {
      failed = true;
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
