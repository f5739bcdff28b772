package io.registrar.internal.registrar.commit;

import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A commit that another thread runs for the thread that created it. */
final class BackgroundCommit implements Runnable {
  private static final long PAUSE_NANOS = 250_000;

  private final Thread writer = Thread.currentThread();
  private final long startNanos = System.nanoTime();
  private final Callable<WatchedSession.Durable> commit;
  private final Duration timeout;

  // One of them is set, without allocating, when the commit has ended.
  private volatile WatchedSession.@Nullable Durable durable;
  private volatile @Nullable Throwable failure;

  BackgroundCommit(Callable<WatchedSession.Durable> commit, Duration timeout) {
    this.commit = commit;
    this.timeout = timeout;
  }

  @Override
  public void run() {
    try {
      durable = commit.call();
    } catch (Throwable e) {
      failure = e;
    }
    LockSupport.unpark(writer);
  }

  Duration timeLeft() {
    Duration left = timeout.minusNanos(System.nanoTime() - startNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  /** False also once the commit is late, so that the writer turns to it and can be abandoned. */
  boolean isRunning() {
    return !hasEnded() && !timeLeft().isZero();
  }

  /** Lets a few operations gather: waking up for each would cost their callers a system call. */
  void pause() {
    LockSupport.parkNanos(this, PAUSE_NANOS);
  }

  /** Waits uninterruptibly, and returns or throws what the commit did. */
  WatchedSession.Durable await() throws StorageException {
    while (!hasEnded()) {
      LockSupport.park(this);
    }
    WatchedSession.Durable result = durable;
    if (result != null) {
      return result;
    } else if (failure instanceof StorageException e) {
      throw e;
    } else if (failure instanceof RuntimeException e) {
      throw e;
    } else if (failure instanceof Error e) {
      throw e;
    }
    throw new IllegalStateException(failure);
  }

  boolean hasEnded() {
    return durable != null || failure != null;
  }
}
