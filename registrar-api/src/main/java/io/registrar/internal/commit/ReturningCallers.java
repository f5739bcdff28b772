package io.registrar.internal.commit;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * The wait for the callers of a large and slow commit to submit again. They need some milliseconds
 * for that, and whoever misses the next batch splits them into two groups, each of which waits for
 * the other's commits too. Used by one thread at a time.
 *
 * <p>Load that does not wait for answers gains nothing by this, and is told apart by going on
 * throughout a commit. The wait also ends as soon as the callers are slow to come: each eighth of
 * them has a tenth of the commit's time.
 */
final class ReturningCallers {
  /** With a faster commit, the callers' own work is better overlapped than waited for. */
  private static final long SLOW_NANOS = 10_000_000;

  private static final long LONGEST_STEP_NANOS = 4_000_000;
  private static final int STEPS = 8;

  /** Waking up for each operation would cost its caller a system call. */
  private static final long PAUSE_NANOS = 100_000;

  private final SubmissionQueue queue;
  private final LongSupplier nanoTime;

  // The sizes of the next batch with all callers and at the end of this step, and when that ends.
  private int expected;
  private int stepSize;
  private int stepTarget;
  private long stepNanos;
  private long stepEnd;

  ReturningCallers(SubmissionQueue queue, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.queue = queue;
  }

  /**
   * Begins to expect the callers of a commit that has just been answered, if they seem to wait for
   * their answers.
   *
   * @param early how many operations arrived in the first third of the commit
   * @param late how many arrived in the rest of it
   */
  void expect(int answered, long commitNanos, int early, int late) {
    if (commitNanos >= SLOW_NANOS && late < answered / 16) {
      int waiting = early + late;
      expected = waiting + answered;
      stepSize = Math.max(1, answered / STEPS);
      stepNanos = Math.min(commitNanos / 10, LONGEST_STEP_NANOS);
      beginStep(waiting);
    }
  }

  boolean areExpected() {
    return expected > 0 && nanoTime.getAsLong() - stepEnd < 0;
  }

  /** Returns when something is queued, or a batch of this size should wait no longer. */
  void await(int size) {
    if (size >= expected) {
      return;
    }
    if (size >= stepTarget) {
      beginStep(size);
    }
    while (queue.size() == 0 && areExpected()) {
      LockSupport.parkNanos(this, PAUSE_NANOS);
    }
  }

  /** The batch has ended. */
  void forget() {
    expected = 0;
  }

  private void beginStep(int size) {
    stepTarget = size + stepSize;
    stepEnd = nanoTime.getAsLong() + stepNanos;
  }
}
