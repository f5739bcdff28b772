package io.registrar.internal.registrar.commit;

import io.registrar.RegistrarOptions;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallSlot;
import io.registrar.internal.registrar.calls.ForeignCall;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which thread runs the {@link Committer}, one at a time.
 *
 * <p>The thread that holds the lock runs the committer. It is the writer thread, or a caller's
 * thread that finds nothing queued. If the holder is stuck in the storage, or in an embedder's code
 * beyond the operation limit, a timer gives up the stuck call (see {@link CallSlot}). A new thread
 * then takes the committer over for good, and no other thread touches the committer afterwards.
 */
final class CommitLoop implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitLoop.class);

  private final Committer committer;
  private final WatchedSession session;
  private final PendingOperations pending;
  private final CallSlot slot;
  private final Clock clock;
  private final Optional<Duration> limit;
  private final ReentrantLock lock;

  // The thread that catches a fault stores it here, without allocating. The writer thread then
  // ends the registrar, because a caller's thread may have no stack left for that.
  private volatile @Nullable Throwable fault;
  private final Runnable terminate = OutOfMemory.retrying(this::terminate);

  /**
   * The call that the timer has given up; null until then. It is set just after the slot has been
   * marked as given up.
   */
  private volatile @Nullable ForeignCall givenUp;

  CommitLoop(
      Committer committer,
      WatchedSession session,
      PendingOperations pending,
      CallSlot slot,
      RegistrarOptions options,
      ReentrantLock lock) {
    this.committer = committer;
    this.session = session;
    this.pending = pending;
    this.slot = slot;
    this.clock = options.clock();
    this.limit = options.operationLimit();
    this.lock = lock;
  }

  /** The body of the writer thread. */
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
    try (slot;
        session) {
      try {
        if (fault != null && !slot.isGivenUp()) {
          LOG.error("the registrar is terminating after an unexpected error", fault);
        }
      } finally {
        terminate.run();
      }
    }
  }

  /**
   * Performs an operation on the calling thread: its future is complete on return, or will be soon
   * if the commit terminates the registrar, or is {@linkplain #isOnVirtualThread left to the
   * writer}. Blocks for the storage call.
   *
   * @return false, with nothing done, if other submissions are pending, if an interrupt of the
   *     calling thread could disturb the storage, or if there is an operation limit. A caller must
   *     get an answer at that limit, which is impossible while its own thread is stuck in the
   *     operation
   */
  boolean tryCommitOnCallerThread(Submission.OfOperation<?> operation) {
    if (!session.ignoresInterrupts()
        || limit.isPresent()
        || pending.queue().size() > 0
        || !lock.tryLock()) {
      return false;
    }
    try {
      if (isStopped() || !pending.isEmpty() || committer.hasDecided()) {
        return false;
      } else if (!isOnVirtualThread()) {
        committer.roundFor(operation, clock);
      } else if (pending.queue().summonWriter()) { // which then waits for the lock
        committer.decideFor(operation, clock);
      } else {
        return false;
      }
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

  /**
   * A virtual thread that committed would never yield its carrier, and in a loop starve all others.
   * Up to Java 23 it could also lose its carrier to callers that wait inside their own monitors.
   */
  private static boolean isOnVirtualThread() {
    return Thread.currentThread().getClass().getName().equals("java.lang.VirtualThread");
  }

  /** Runs on the timer, so that callers do not wait for ever for a writer that is stuck. */
  void giveUpIfOverdue() {
    ForeignCall call = slot.overdue();
    if (call == null || (call.place() != CallSite.STORAGE && committer.isCommitting())) {
      return;
    }
    Runnable replacement = OutOfMemory.retrying(() -> endInPlaceOf(call));
    if (slot.giveUp(call)) {
      givenUp = call;
      try {
        Daemons.start("registrar-stuck-writer", replacement);
      } catch (OutOfMemoryError noThread) {
        replacement.run();
      }
    }
  }

  /** Once the registrar has ended, waits for whichever thread closes the session. */
  void awaitSessionClosed(Thread writer, long millis) throws InterruptedException {
    ForeignCall stuck = givenUp;
    if (stuck != null && stuck.place() != CallSite.STORAGE) {
      session.awaitBackground(millis);
    } else {
      writer.join(millis);
    }
  }

  /** Commits until nothing is pending. Returns false if the registrar has stopped. */
  private boolean commitQueued() {
    lock.lock();
    try {
      while (!isStopped()) { // before dequeuing: each dequeued submission must be answered
        if (committer.hasDecided()) {
          committer.storeDecided(clock);
          continue;
        }
        committer.dequeue();
        if (pending.isEmpty()) {
          return true;
        }
        committer.round(clock);
      }
    } catch (Throwable e) { // stored under the lock, so that no caller starts another round
      fault = e;
    } finally {
      lock.unlock();
    }
    return false;
  }

  private boolean isStopped() {
    return fault != null || slot.isGivenUp() || committer.hasEnded();
  }

  /**
   * Ends the committer, unless another thread has taken it over. The writer thread calls this last,
   * whatever has stopped that thread.
   */
  private void terminate() {
    lock.lock();
    try {
      Throwable thrown = fault;
      if (slot.isGivenUp()) {
        return;
      }
      if (thrown == null) {
        committer.end(RegistrarEnd.CLOSED);
      } else {
        committer.endAfter(thrown);
      }
    } catch (CallSlot.GivenUp e) {
      LOG.debug("the observer has returned after it was given up", e);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Ends the registrar in place of the stuck thread. It logs only at the end, because the log file
   * may be on the disk that hangs.
   */
  private void endInPlaceOf(ForeignCall stuck) {
    if (stuck.place() == CallSite.STORAGE) {
      SessionFailure failure = session.overdue();
      committer.endOverdue(failure);
      LOG.error("{}; the registrar is terminating", failure.end().termination().explanation());
      return;
    }
    RegistrarEnd why = RegistrarEnd.atLimit(limit.orElseThrow());
    try {
      committer.endStuck(why);
    } catch (Throwable e) { // the commit in flight may throw here, as on the writer thread
      committer.endAfter(e);
      LOG.error("unexpected error as the registrar terminated", e);
    }
    session.closeInBackground();
    LOG.error("{}; the registrar is terminating", why.termination().explanation());
  }
}
