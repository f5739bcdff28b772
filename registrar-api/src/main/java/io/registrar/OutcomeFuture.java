package io.registrar;

import io.registrar.spi.Patience;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A future whose value is visible to {@code get} and {@code join} as soon as the writer sets it. It
 * completes, and runs its dependent stages, later on the notification thread.
 *
 * <p>Callbacks thus never delay the writer, and a blocked caller avoids two thread wake-ups.
 */
final class OutcomeFuture<T> extends CompletableFuture<T> {
  private final Patience patience;
  private volatile @Nullable T early;
  private boolean cancelled; // guarded by this

  OutcomeFuture(Patience patience) {
    this.patience = patience;
  }

  /** Publishes the value without waking any thread; {@link #complete} follows on another thread. */
  synchronized void settle(T value) {
    if (!cancelled) {
      early = value;
    }
  }

  /** Fails once the value is visible, as it does on any future that is done. */
  @Override
  public boolean cancel(boolean mayInterruptIfRunning) {
    synchronized (this) {
      if (early != null) {
        return false;
      }
      cancelled = true;
    }
    return super.cancel(mayInterruptIfRunning); // runs dependent stages, so outside the monitor
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    T value = awaitEarlyValue();
    return value != null ? value : super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    T value = unit.toNanos(timeout) > Patience.MOST_NANOS ? awaitEarlyValue() : earlyValue();
    return value != null ? value : super.get(timeout, unit);
  }

  @Override
  public T getNow(T absent) {
    T value = earlyValue();
    return value != null ? value : super.getNow(absent);
  }

  @Override
  public T join() {
    T value = awaitEarlyValue();
    return value != null ? value : super.join();
  }

  @Override
  public boolean isDone() {
    return early != null || super.isDone();
  }

  /** Dependent stages are ordinary futures. */
  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new CompletableFuture<>();
  }

  private @Nullable T awaitEarlyValue() {
    if (super.isDone()) {
      return null;
    }
    patience.await(() -> isDone() || Thread.currentThread().isInterrupted());
    return Thread.currentThread().isInterrupted() ? null : earlyValue();
  }

  /** The early value; null once the future is complete, as it may have been cancelled first. */
  private @Nullable T earlyValue() {
    return super.isDone() ? null : early;
  }
}
