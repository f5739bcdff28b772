package io.registrar.internal.base.thread;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * An adaptive spin-wait for a thread that waits for another thread's result. It spins before
 * parking only if recent results came so quickly that a wake-up would add noticeable latency. At
 * most one thread spins, and none on a single processor. The registrar uses this for callers that
 * await an outcome. It is unrelated to {@code ElectorBuilder.patience}, which bounds the time to
 * regain a lease.
 *
 * <p>It gives 64 callers on a log of one 1.3 times the rate, and one caller on a log of three 1.1
 * times. One caller on a log of one loses a tenth. Thread-safe.
 */
public final class Patience {
  /** The maximum spin time, in nanoseconds. */
  public static final long MOST_NANOS = 500_000;

  private static final boolean SINGLE_PROCESSOR = Runtime.getRuntime().availableProcessors() < 2;

  private final AtomicBoolean taken = new AtomicBoolean();

  // Written by one thread at a time; a stale read is harmless.
  private volatile long usualNanos = MOST_NANOS;

  /** Creates an instance with no latency samples. */
  public Patience() {}

  /** Records a latency sample. Must be called by one thread at a time. */
  public void took(long nanos) {
    usualNanos += (nanos - usualNanos) / 8;
  }

  /** A delay that is small compared with the average latency, in nanoseconds. */
  public long moment() {
    return Math.min(usualNanos / 8, MOST_NANOS);
  }

  /**
   * Returns when the condition holds, or when it is better to park: after {@link #MOST_NANOS} or
   * little more. Ignores interrupts, and leaves their flag as it is.
   */
  public void await(BooleanSupplier condition) {
    long usual = usualNanos;
    if (SINGLE_PROCESSOR || usual > MOST_NANOS || !taken.compareAndSet(false, true)) {
      return;
    }
    try {
      if (condition.getAsBoolean()) {
        return;
      }
      // Park first: spinning slows the sync, because the processor also handles disk I/O.
      LockSupport.parkNanos(this, usual / 4);
      long start = System.nanoTime();
      long most = Math.min(2 * usual, MOST_NANOS);
      while (!condition.getAsBoolean() && System.nanoTime() - start < most) {
        pause();
      }
    } finally {
      taken.set(false);
    }
  }

  /**
   * Spins briefly, then yields. The thread that produces the result may need this processor, and
   * the scheduler might not preempt a spinning thread.
   */
  public static void pause() {
    for (int i = 0; i < 8; i++) {
      Thread.onSpinWait();
    }
    Thread.yield();
  }
}
