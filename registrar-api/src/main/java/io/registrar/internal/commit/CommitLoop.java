package io.registrar.internal.commit;

import io.registrar.internal.OutOfMemory;
import java.time.Clock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which thread runs the {@link Committer}, one at a time.
 *
 * <p>That is the holder of the lock: the writer thread, or a caller who finds nothing queued. If
 * the holder is stuck in the storage, the timer abandons its call and takes the committer over for
 * good; no other thread touches it afterwards.
 */
final class CommitLoop implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitLoop.class);

  private final Committer committer;
  private final WatchedSession session;
  private final PendingOperations pending;
  private final Clock clock;
  private final ReentrantLock lock;

  // Set without allocating, by whichever thread meets it. The writer thread then terminates: a
  // caller's thread may have no stack left for that.
  private volatile @Nullable Throwable fault;
  private final Runnable terminate = OutOfMemory.retrying(this::terminate);

  // Only the timer thread uses these.
  private @Nullable SessionFailure overdue;
  private final Runnable overdueCheck = OutOfMemory.retrying(this::checkOverdue);

  CommitLoop(
      Committer committer,
      WatchedSession session,
      PendingOperations pending,
      Clock clock,
      ReentrantLock lock) {
    this.committer = committer;
    this.session = session;
    this.pending = pending;
    this.clock = clock;
    this.lock = lock;
  }

  /** The writer thread. */
  @Override
  public void run() {
    try {
      boolean running = true;
      while (running) {
        running = pending.queue().await() && commitQueued();
      }
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      fault = e;
    }
    try (session) {
      try {
        if (fault != null && !session.isAbandoned()) {
          LOG.error("the registrar is terminating after an unexpected error", fault);
        }
      } finally {
        terminate.run();
      }
    }
  }

  /**
   * Performs an operation on the calling thread: its future is complete on return, or will be soon
   * if the commit terminates the registrar. Blocks for the storage call.
   *
   * @return false, with nothing done, if other submissions are pending, or the storage cannot be
   *     driven by a thread that may be interrupted
   */
  boolean tryCommitOnCallerThread(Submission.OfOperation<?> operation) {
    if (!session.ignoresInterrupts() || pending.queue().size() > 0 || !lock.tryLock()) {
      return false;
    }
    try {
      if (isStopped() || !pending.isEmpty()) {
        return false;
      }
      committer.roundFor(operation, clock);
    } catch (Throwable e) {
      fault = e;
    } finally {
      if (isStopped()) {
        pending.queue().close(); // wakes the writer thread
      }
      lock.unlock();
    }
    return true;
  }

  /** The timer thread's check, so that callers do not wait for ever for a storage that hangs. */
  void endIfOverdue() {
    overdueCheck.run();
  }

  /** Commits until nothing is pending. Returns false if the registrar has stopped. */
  private boolean commitQueued() {
    lock.lock();
    try {
      while (!isStopped()) { // checked first: every dequeued submission must be answered
        committer.dequeue();
        if (pending.isEmpty()) {
          return true;
        }
        committer.round(clock);
      }
    } catch (Throwable e) { // under the lock, so that no caller starts another round
      fault = e;
    } finally {
      lock.unlock();
    }
    return false;
  }

  private boolean isStopped() {
    return fault != null || session.isAbandoned() || committer.hasEnded();
  }

  /** The writer thread's last act, whatever has stopped it. */
  private void terminate() {
    lock.lock();
    try {
      Throwable thrown = fault;
      if (session.isAbandoned()) {
        return;
      }
      if (thrown == null) {
        committer.end(SessionFailure.CLOSED);
      } else {
        committer.endAfter(thrown);
      }
    } finally {
      lock.unlock();
    }
  }

  private void checkOverdue() {
    if (overdue == null) {
      overdue = session.abandonIfOverdue();
    }
    SessionFailure failure = overdue;
    if (failure != null) {
      committer.endOverdue(failure);
      LOG.error("{}; the registrar is terminating", failure.termination().explanation());
    }
  }
}
