package io.registrar.internal.registrar.commit;

import io.registrar.internal.base.thread.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The writer's bounded multi-producer, single-consumer queue. Dequeued but unanswered submissions
 * do not count against the capacity, and at most double the total.
 */
final class SubmissionQueue {
  private final Queue<Submission> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();
  private final int capacity;

  private volatile @Nullable Thread parked;
  private volatile boolean closed;
  private volatile boolean summoned;

  SubmissionQueue(int capacity) {
    this.capacity = capacity;
  }

  /** Appends a submission; false if the queue is full. */
  boolean offer(Submission submission) {
    if (size.incrementAndGet() > capacity) {
      size.decrementAndGet();
      return false;
    }
    waiting.add(submission);
    wake();
    return true;
  }

  /** Appends a submission of the registrar's own, which a full queue must not starve. */
  void add(Submission submission) {
    size.incrementAndGet();
    waiting.add(submission);
    wake();
  }

  /** The number of queued submissions. */
  int size() {
    return size.get();
  }

  /** Ends {@link #await} once the queue is empty. */
  void close() {
    closed = true;
    wake();
  }

  /** Makes {@link #await} return true once more. False if it may have ended for good. */
  boolean summonWriter() {
    summoned = true;
    wake();
    return !closed;
  }

  /** Waits for a submission or a summons. Returns false if the queue is closed and has neither. */
  boolean await() {
    parked = Thread.currentThread();
    try {
      while (waiting.isEmpty() && !summoned) {
        if (!closed) {
          LockSupport.park(this);
        } else if (waiting.isEmpty() && !summoned) { // either may have come just before the close
          return false;
        }
      }
      summoned = false;
      return true;
    } finally {
      parked = null;
    }
  }

  /**
   * Spins until {@code count} submissions are queued, the time is up, or the queue is closed. This
   * gives 64 callers on a log of three 1.4 times the rate.
   */
  void awaitAtLeast(int count, long nanos) {
    long start = System.nanoTime();
    while (size.get() < count && !closed && System.nanoTime() - start < nanos) {
      Patience.pause();
    }
  }

  /** Whether the first submission is an operation. */
  boolean beginsWithOperation() {
    return waiting.peek() instanceof Submission.OfOperation<?>;
  }

  /** Removes all submissions, in order. */
  List<Submission> drain() {
    return drain(Integer.MAX_VALUE);
  }

  /** Removes up to the given number of submissions, in order. */
  List<Submission> drain(int max) {
    List<Submission> taken = new ArrayList<>();
    while (taken.size() < max) {
      Submission next = waiting.poll();
      if (next == null) {
        break;
      }
      taken.add(next);
    }
    size.addAndGet(-taken.size());
    return taken;
  }

  private void wake() {
    Thread writer = parked;
    if (writer != null) {
      LockSupport.unpark(writer);
    }
  }
}
