package io.registrar;

import io.registrar.record.Registry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Holds the latest copy of a registry, which one thread updates and others await. Thread-safe. */
final class WarmCopy {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private @Nullable Registry latest;
  private boolean refused;
  private boolean closed;

  Optional<Registry> latest() {
    lock.lock();
    try {
      return Optional.ofNullable(latest);
    } finally {
      lock.unlock();
    }
  }

  /** Waits for any copy; false on timeout, failed validation or close. */
  boolean await(Duration timeout) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long left = timeout.toNanos();
      while (!closed && latest == null && !refused && left > 0) {
        left = changed.awaitNanos(left);
      }
      return latest != null;
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the existing copy to reach at least this version. */
  Optional<Registry> await(long version, Duration timeout) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      long left = timeout.toNanos();
      while (!closed && latest != null && latest.version() < version && left > 0) {
        left = changed.awaitNanos(left);
      }
      return Optional.ofNullable(latest).filter(copy -> copy.version() >= version);
    } finally {
      lock.unlock();
    }
  }

  void keep(Registry copy) {
    lock.lock();
    try {
      latest = closed ? null : copy;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Discards a copy that can no longer be kept current. */
  void drop() {
    lock.lock();
    try {
      latest = null;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Releases waiting threads because the registry failed validation. */
  void refuse() {
    lock.lock();
    try {
      refused = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  boolean isClosed() {
    lock.lock();
    try {
      return closed;
    } finally {
      lock.unlock();
    }
  }

  /** Sleeps for the given time or until closed. */
  void pause(long millis) throws InterruptedException {
    long left = TimeUnit.MILLISECONDS.toNanos(millis);
    lock.lockInterruptibly();
    try {
      while (!closed && left > 0) {
        left = changed.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  void close() {
    lock.lock();
    try {
      closed = true;
      latest = null;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
