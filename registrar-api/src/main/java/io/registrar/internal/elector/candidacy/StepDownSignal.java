package io.registrar.internal.elector.candidacy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.spi.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells an elector to leave the election. Interrupts its thread only during calls that are safe to
 * abandon. Thread-safe.
 */
public final class StepDownSignal {
  private final CountDownLatch signal = new CountDownLatch(1);
  private final CompletableFuture<Boolean> whenSet = new CompletableFuture<>();

  /** The thread that is in {@link #interruptibly}; null if none is. */
  @GuardedBy("this")
  private @Nullable Thread waiting;

  /** A call that is safe to interrupt. */
  @FunctionalInterface
  public interface Call<T, E extends Exception> {
    T make() throws E, StorageException, InterruptedException;
  }

  public synchronized void set() {
    signal.countDown();
    whenSet.complete(true);
    if (waiting != null) {
      waiting.interrupt();
    }
  }

  public boolean isSet() {
    return signal.getCount() == 0;
  }

  /**
   * Sleeps.
   *
   * @throws InterruptedException if the signal is or becomes set
   */
  public void pause(long millis) throws InterruptedException {
    if (signal.await(millis, TimeUnit.MILLISECONDS)) {
      throw new InterruptedException("standing down");
    }
  }

  /**
   * Waits for a value.
   *
   * @throws InterruptedException if the signal is set first
   */
  public <T> T await(CompletableFuture<T> value) throws InterruptedException {
    CompletableFuture.anyOf(value, whenSet).join();
    if (isSet()) {
      throw new InterruptedException("standing down");
    }
    return value.join();
  }

  /** Makes a call that the signal interrupts. If it still returns, the caller owns the result. */
  public <T, E extends Exception> T interruptibly(Call<T, E> call)
      throws E, StorageException, InterruptedException {
    synchronized (this) {
      if (isSet()) {
        throw new InterruptedException("standing down");
      }
      waiting = Thread.currentThread();
    }
    try {
      return call.make();
    } finally {
      synchronized (this) {
        waiting = null;
        Thread.interrupted(); // clear the signal's interrupt so that it cannot affect later calls
      }
    }
  }
}
