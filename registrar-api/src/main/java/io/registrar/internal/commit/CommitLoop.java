package io.registrar.internal.commit;

import io.registrar.Termination;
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
 * the holder is stuck in the storage, or in an embedder's code beyond the operation limit, the
 * timer abandons its call and takes the committer over for good; no other thread touches it
 * afterwards.
 */
final class CommitLoop implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitLoop.class);

  private final Committer committer;
  private final WatchedSession session;
  private final PendingOperations pending;
  private final WriterMonitor monitor;
  private final Clock clock;
  private final ReentrantLock lock;

  // The thread that catches a fault stores it here, without allocating. The writer thread then
  // ends the registrar, because a caller's thread may have no stack left for that.
  private volatile @Nullable Throwable fault;
  private final Runnable terminate = OutOfMemory.retrying(this::terminate);

  // Only the timer thread uses these.
  private @Nullable SessionFailure overdue;
  private final Runnable overdueCheck = OutOfMemory.retrying(this::checkOverdue);
  private @Nullable Termination stuck;
  private final Runnable stuckCheck = OutOfMemory.retrying(this::checkStuck);

  CommitLoop(
      Committer committer,
      WatchedSession session,
      PendingOperations pending,
      WriterMonitor monitor,
      Clock clock,
      ReentrantLock lock) {
    this.committer = committer;
    this.session = session;
    this.pending = pending;
    this.monitor = monitor;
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
        if (fault != null && !isTakenOver()) {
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
   * @return false, with nothing done, if other submissions are pending, the storage cannot be
   *     driven by a thread that may be interrupted, or there is an operation limit, at which a
   *     caller that is stuck itself could not be answered
   */
  boolean tryCommitOnCallerThread(Submission.OfOperation<?> operation) {
    if (!session.ignoresInterrupts()
        || monitor.hasLimit()
        || pending.queue().size() > 0
        || !lock.tryLock()) {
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

  /** The timer thread's check of the embedder's code. To be called once a second. */
  void endIfStuck() {
    stuckCheck.run();
  }

  /** Once the registrar has ended, waits for whichever thread closes the session. */
  void awaitSessionClosed(Thread writer, long millis) throws InterruptedException {
    if (monitor.isGivenUp()) {
      session.awaitBackground(millis);
    } else {
      writer.join(millis);
    }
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
    return fault != null || isTakenOver() || committer.hasEnded();
  }

  private boolean isTakenOver() {
    return session.isAbandoned() || monitor.isGivenUp();
  }

  /** The writer thread's last act, whatever has stopped it. */
  private void terminate() {
    lock.lock();
    try {
      Throwable thrown = fault;
      if (isTakenOver()) {
        return;
      }
      if (thrown == null) {
        committer.end(SessionFailure.CLOSED);
      } else {
        committer.endAfter(thrown);
      }
    } catch (WriterMonitor.GivenUp e) {
      LOG.debug("the observer has returned after the timer ended the registrar", e);
    } finally {
      lock.unlock();
    }
  }

  private void checkStuck() {
    if (stuck == null) {
      Termination reason = monitor.check().map(SessionFailure::stuck).orElse(null);
      if (reason == null || committer.isCommitting() || !monitor.giveUp()) {
        return;
      }
      stuck = reason;
    }
    Termination why = stuck;
    LOG.error("{}; the registrar is terminating", why.explanation());
    try {
      committer.endStuck(why);
    } catch (Throwable e) { // the commit in flight may throw here, as on the writer thread
      LOG.error("unexpected error as the registrar terminated", e);
      committer.endAfter(e);
    }
    session.closeInBackground();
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
