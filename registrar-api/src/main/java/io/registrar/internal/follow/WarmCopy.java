package io.registrar.internal.follow;

import io.registrar.record.Registry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Holds the latest copy of a registry, which one thread updates and others await. Thread-safe. */
final class WarmCopy {
  private @Nullable Registry latest;
  private String whyNone = "this master has not finished reading its copy";
  private boolean loading = true;
  private boolean givenUp;
  private boolean closed;

  synchronized Optional<Registry> latest() {
    return Optional.ofNullable(latest);
  }

  /** Why there is no copy, or why the last one was dropped. */
  synchronized String whyNone() {
    return whyNone;
  }

  /** Waits for any copy; false on timeout, close, or if none is to be expected soon. */
  synchronized boolean await(Duration timeout) throws InterruptedException {
    waitUntil(() -> latest != null || givenUp, timeout);
    return latest != null;
  }

  /** Waits for the existing copy to reach at least this version. */
  synchronized Optional<Registry> await(long version, Duration timeout)
      throws InterruptedException {
    waitUntil(() -> latest == null || latest.version() >= version, timeout);
    return latest().filter(copy -> copy.version() >= version);
  }

  /** Waits for a read of all records that is under way, so that nobody makes a second. */
  synchronized void awaitLoad(Duration timeout) throws InterruptedException {
    waitUntil(() -> !loading, timeout);
  }

  synchronized void beginLoad() {
    loading = true;
  }

  synchronized void keep(Registry copy) {
    latest = closed ? null : copy;
    loading = false;
    notifyAll();
  }

  /** Discards a copy that can no longer be kept current. */
  synchronized void drop(String why) {
    latest = null;
    whyNone = why;
    loading = false;
    notifyAll();
  }

  /** Releases those who wait for any copy. */
  synchronized void giveUp() {
    givenUp = true;
    notifyAll();
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** Sleeps for the given time or until closed. */
  synchronized void pause(long millis) throws InterruptedException {
    waitUntil(() -> false, Duration.ofMillis(millis));
  }

  synchronized void close() {
    closed = true;
    drop("the copy was closed");
  }

  private void waitUntil(BooleanSupplier condition, Duration timeout) throws InterruptedException {
    long start = System.nanoTime();
    long left = timeout.toNanos();
    while (!closed && !condition.getAsBoolean() && left > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, left);
      left = timeout.toNanos() - (System.nanoTime() - start);
    }
  }
}
