package io.registrar.internal.registrar.outcome;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Patience;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A future whose value is visible to {@code get} and {@code join} as soon as the writer sets it. It
 * completes, and runs its dependent stages, later on the notification thread.
 *
 * <p>Callbacks thus never delay the writer, a blocked caller avoids two thread wake-ups, and a
 * callback can wait for a value whose completion is queued behind it.
 *
 * <p>A future on which nothing depends is completed by the first thread that sees its value. Only
 * so can {@code state()} agree, which Java 17 gives no way to override.
 */
public final class OutcomeFuture<T> extends CompletableFuture<T> {
  /** How soon a waiting callback notices that the future was cancelled or completed by its user. */
  private static final long RECHECK_NANOS = 10_000_000;

  /** Whoever comes first decides which thread completes the future. */
  private enum Claim {
    /** A stage depends on it, which must run in its turn. */
    STAGE,
    /** A thread has seen the value; a later stage runs at once, as on any future that is done. */
    READER
  }

  private final AtomicReference<@Nullable Claim> claim = new AtomicReference<>();
  private final WaitPolicy waiting;
  private volatile @Nullable T early;
  private volatile @Nullable Throwable failure;

  @GuardedBy("this")
  private boolean cancelled;

  @GuardedBy("this")
  private boolean awaitedByCallback;

  public OutcomeFuture(WaitPolicy waiting) {
    this.waiting = waiting;
  }

  /** Publishes the value, and wakes only a waiting callback; {@link #deliver} follows. */
  public synchronized void settle(T value) {
    if (!cancelled) {
      early = value;
    }
    if (awaitedByCallback) {
      notifyAll();
    }
  }

  /**
   * As {@link #settle}, for a failure. Other threads see it only after {@link #deliver}.
   *
   * @return false, with nothing changed, if it was settled before
   */
  public synchronized boolean settleExceptionally(Throwable why) {
    if (isSettled()) {
      return false;
    }
    failure = why;
    if (awaitedByCallback) {
      notifyAll();
    }
    return true;
  }

  boolean isSettled() {
    return early != null || failure != null;
  }

  /** Completes the future as it was settled, which runs its callbacks. Idempotent. */
  public void deliver() {
    T value = early;
    Throwable why = failure;
    if (value != null) {
      complete(value);
    } else if (why != null) {
      completeExceptionally(why);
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
    T value = isAwaitedInCallback() ? awaitSettled(Long.MAX_VALUE) : awaitEarlyValue();
    return value != null ? value : super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    long nanos = unit.toNanos(timeout);
    if (isAwaitedInCallback()) {
      return getWithoutSpinning(nanos);
    }
    T value = nanos > Patience.MOST_NANOS ? awaitEarlyValue() : earlyValue();
    return value != null ? value : super.get(timeout, unit);
  }

  /** For a result whose delay is unrelated to that of commits. */
  public T getWithoutSpinning(long nanos)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (!waiting.callbacks().isInside()) {
      return super.get(nanos, TimeUnit.NANOSECONDS);
    }
    T value = awaitSettled(nanos);
    return value != null ? value : super.get(0, TimeUnit.NANOSECONDS);
  }

  @Override
  public T getNow(T absent) {
    T value = earlyValue();
    return value != null ? value : super.getNow(absent);
  }

  @Override
  public T join() {
    T value = isAwaitedInCallback() ? awaitSettledUninterruptibly() : awaitEarlyValue();
    return value != null ? value : super.join();
  }

  @Override
  public boolean isDone() {
    return earlyValue() != null || super.isDone();
  }

  /** Overrides the method of Java 19 and later. */
  public T resultNow() {
    if (!isDone() || isCompletedExceptionally()) {
      throw new IllegalStateException("the future has no result: " + this);
    }
    return join();
  }

  /** Every method that adds a stage to this future calls this first. */
  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    claim(Claim.STAGE);
    return new OutcomeStage<>(this::beforeWaitForStage);
  }

  private void claim(Claim by) {
    claim.compareAndSet(null, by);
    if (claim.get() == Claim.READER) {
      deliver();
    }
  }

  /** The current thread is about to wait for a stage that depends on this future. */
  void beforeWaitForStage() {
    if (!isDone()) {
      waiting.requirePossible();
    }
    waiting.callbacks().mayAwait(this);
  }

  private boolean isAwaitedInCallback() {
    if (!isDone()) {
      waiting.requirePossible();
    }
    return waiting.callbacks().isInside();
  }

  /** Returns the early value; null if the future is complete by now, or the time is up. */
  private @Nullable T awaitSettled(long nanos) throws InterruptedException {
    long start = System.nanoTime();
    synchronized (this) {
      awaitedByCallback = true;
      long left = nanos;
      while (left > 0 && !isSettled() && !super.isDone()) {
        TimeUnit.NANOSECONDS.timedWait(this, Math.min(left, RECHECK_NANOS));
        left = nanos - (System.nanoTime() - start);
      }
    }
    if (failure != null) {
      deliver();
    }
    return earlyValue();
  }

  private @Nullable T awaitSettledUninterruptibly() {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return awaitSettled(Long.MAX_VALUE);
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private @Nullable T awaitEarlyValue() {
    if (super.isDone()) {
      return null;
    }
    waiting.spinner().await(() -> isDone() || Thread.currentThread().isInterrupted());
    return Thread.currentThread().isInterrupted() ? null : earlyValue();
  }

  /** The early value; null once the future is complete, as it may have been cancelled first. */
  private @Nullable T earlyValue() {
    T value = super.isDone() ? null : early;
    // The count covers the stages that make no claim, as those of allOf.
    if (value != null
        && getNumberOfDependents() == 0
        && !waiting.writerLock().isHeldByCurrentThread()) {
      claim(Claim.READER);
    }
    return value;
  }
}
