package io.registrar;

import io.registrar.RegistrarObserver.Failure;
import io.registrar.internal.OutOfMemory;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Header;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.Limits;
import io.registrar.spi.Patience;
import io.registrar.spi.SharedArrays;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single writer of the storage session. Each round drains the queue, runs the operations in
 * order, commits their changes as one batch, publishes the new view and notifies the callers.
 *
 * <p>Rounds run on the writer thread. If nothing else is queued, a caller may commit its own
 * operation instead ({@link #tryCommitOnCallerThread}). Futures complete in order on a separate
 * thread, so callbacks never delay a commit.
 */
final class CommitLoop implements Runnable {
  /** Callbacks to the registrar, made by the thread that holds the writer lock. */
  interface Owner {
    /** A new state is durable. */
    void published(Registry registry);

    /** The registry is now active in another storage. */
    void moved(RegistrySuccessor there);

    /** The writer is terminating; further submissions must be rejected. */
    void ending(Termination termination);

    /**
     * The writer has failed all pending submissions and makes no more calls on the session.
     * Idempotent.
     */
    void ended(Termination termination);
  }

  private static final Logger LOG = LoggerFactory.getLogger(CommitLoop.class);

  /** How long a call may exceed its timeout before the storage is abandoned. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private final StorageSession session;
  private final Limits limits;
  private final BatchSize preferredSize;
  private final RegistrarOptions options;
  private final SubmissionQueue queue;
  private final Patience patience;
  private final Header unknownHeaderFields;
  private final OutcomeNotifier outcomeNotifier;
  private final Owner owner;

  // Held while driving the session. Guards the fields below unless noted otherwise.
  private final ReentrantLock writerLock = new ReentrantLock();

  private final PendingOperations pendingOperations = new PendingOperations();

  // The batch in progress, and whether it was sent to the storage. Needed to fail its callers after
  // an unexpected exception.
  private List<Submission.OfOperation<?>> currentBatch = List.of();
  private boolean sent;

  // The storage call in progress. The fields above do not change while it is set.
  private volatile @Nullable InFlightCall inFlightCall;
  private final Duration overdueAfter;

  // Written under the writer lock, read by any thread.
  private volatile RegistryHeader header;

  // Set without allocating, by whichever thread meets it. The writer thread then terminates: a
  // caller's thread may have no stack left for that.
  private volatile @Nullable Throwable fault;
  private final Runnable terminate = OutOfMemory.retrying(this::terminate);
  private final Runnable overdueCheck = OutOfMemory.retrying(this::checkOverdue);

  // Written under this. They let a termination resume after memory ran out in the middle of it.
  private volatile @Nullable Termination termination;
  private boolean callersFailed;

  private Registry registry;
  private AuditRing ring;

  CommitLoop(
      Recovery.Recovered recovered,
      Limits limits,
      BatchSize preferredSize,
      RegistrarOptions options,
      Ages ages,
      SubmissionQueue queue,
      Patience patience,
      OutcomeNotifier outcomeNotifier,
      Owner owner) {
    this.session = recovered.session();
    this.registry = recovered.registry();
    this.header = recovered.header();
    this.unknownHeaderFields = recovered.carried();
    this.ring =
        AuditRing.of(registry.records(), options.auditLimits(), options.decisionsKept(), ages);
    this.limits = limits;
    this.preferredSize = preferredSize;
    this.options = options;
    this.queue = queue;
    this.patience = patience;
    this.overdueAfter = options.storeTimeout().plus(GRACE);
    this.outcomeNotifier = outcomeNotifier;
    this.owner = owner;
  }

  @Override
  public void run() {
    try {
      boolean running = true;
      while (running) {
        running = queue.await() && commitPending();
      }
    } catch (Throwable e) {
      fault = e;
    }
    try (session) {
      try {
        if (fault != null) {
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
    if (!session.ignoresInterrupts() || queue.size() > 0 || !writerLock.tryLock()) {
      return false;
    }
    try {
      if (isTerminated() || !pendingOperations.isEmpty()) {
        return false;
      }
      pendingOperations.add(List.of(operation));
      outcomeNotifier.notifyInline(); // the future is unpublished, so it has no callbacks
      step();
      if (isTerminated()) {
        queue.close(); // stops the writer thread
      }
      return true;
    } finally {
      outcomeNotifier.notifyAsync();
      writerLock.unlock();
    }
  }

  /** The header that describes the given state. */
  Header headerFor(Registry now) {
    return header.describing(now.records()).write(unknownHeaderFields);
  }

  /** The registry's feature level. */
  int level() {
    return header.level();
  }

  /** The number of dequeued operations that did not fit into the latest batch. */
  int leftOver() {
    return pendingOperations.leftOver();
  }

  /** Commits until nothing is pending. Returns false if the registrar has terminated. */
  private boolean commitPending() {
    writerLock.lock();
    try {
      while (!isTerminated()) { // checked first: every dequeued submission must be answered
        awaitMoreOperations();
        pendingOperations.add(
            queue.drain(options.queueCapacity() - pendingOperations.operations()));
        if (pendingOperations.isEmpty()) {
          return true;
        }
        step();
      }
      return false;
    } finally {
      writerLock.unlock();
    }
  }

  /**
   * The callers of one batch submit again almost simultaneously. Committing the first alone would
   * make the others wait for it, so every round would cost two commits.
   */
  private void awaitMoreOperations() {
    if (pendingOperations.lastBatchSize() > 1 && pendingOperations.operations() == 0) {
      queue.awaitAtLeast(pendingOperations.lastBatchSize(), patience.moment());
    }
  }

  private boolean isTerminated() {
    return termination != null || fault != null;
  }

  /** Commits one batch, or confirms leadership if no operation is pending. */
  private void step() {
    try {
      Optional<Termination> end = pendingOperations.operations() == 0 ? confirm() : commit();
      end.ifPresent(this::finish);
      currentBatch = List.of();
      sent = false;
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      fault = e;
    }
  }

  /** The writer thread's last act, whatever has stopped it. */
  private void terminate() {
    writerLock.lock();
    try {
      synchronized (this) {
        Throwable thrown = fault;
        if (thrown == null || termination != null) {
          finish(Termination.CLOSED);
        } else if (sent) {
          abandon(currentBatch, SessionFailure.faultDuringCommit(thrown));
        } else {
          pendingOperations.putBack(currentBatch);
          finish(SessionFailure.fault(thrown));
        }
      }
    } finally {
      writerLock.unlock();
    }
  }

  /**
   * Terminates the registrar if a storage call has overrun its timeout in violation of the
   * contract, so that callers do not wait forever. Called by the timer thread.
   */
  void endIfOverdue() {
    overdueCheck.run();
  }

  private void checkOverdue() {
    InFlightCall stuck = inFlightCall;
    if (stuck == null || stuck.age().compareTo(overdueAfter) < 0) {
      return;
    }
    synchronized (this) {
      if (inFlightCall == stuck) {
        SessionFailure end = stuck.overdue(overdueAfter, options.storeTimeout());
        abandon(stuck.taken(), end);
        LOG.error("{}; the registrar is terminating", end.termination().explanation());
      }
    }
  }

  private synchronized void abandon(List<? extends Submission> inFlight, SessionFailure end) {
    if (termination == null) {
      outcomeNotifier.failed(inFlight, end.exception(), end.failure());
    }
    finish(end.termination());
  }

  /** Rejects new submissions, fails pending ones and notifies the owner. The first reason wins. */
  private synchronized void finish(Termination reason) {
    Termination why = termination == null ? reason : termination;
    if (!callersFailed) {
      termination = why;
      owner.ending(why); // from here on nothing new is accepted
      pendingOperations.add(queue.drain());
      outcomeNotifier.failed(
          pendingOperations.end(), new RegistrarEndedException(why), Failure.ENDED);
      callersFailed = true;
    }
    owner.ended(why);
  }

  private Optional<Termination> confirm() {
    inFlightCall = InFlightCall.toConfirm();
    try {
      session.confirm(options.storeTimeout());
      return unlessAbandoned(this::confirmed);
    } catch (UnavailableException e) {
      return unlessAbandoned(() -> failAsUnreachable(pendingOperations.takeConfirmations(), e));
    } catch (StorageException e) {
      return unlessAbandoned(() -> Optional.of(end(pendingOperations.takeConfirmations(), e)));
    }
  }

  private Optional<Termination> confirmed() {
    outcomeNotifier.confirmed(pendingOperations.takeConfirmations());
    return Optional.empty();
  }

  private Optional<Termination> commit() {
    PendingBatch pending = new PendingBatch(registry, ring, limits, preferredSize);
    currentBatch = pending.taken();
    pendingOperations.fill(pending, options.clock());
    List<Submission.OfOperation<?>> taken = pending.taken();
    if (pending.keys() == 0) {
      outcomeNotifier.answered(pending, registry.version(), Optional.empty());
      currentBatch = List.of();
      // A steady stream of no-op operations must not starve leadership confirmations.
      return pendingOperations.hasConfirmations() ? confirm() : Optional.empty();
    }
    RegistryHeader next = header.raisedTo(pending.level()).describing(pending.records());
    MoveCommit moveCommit = pending.moveCommit();
    if (moveCommit != null) {
      next = next.movedTo(moveCommit.successor(), moveCommit.note());
    }
    Batch batch = pending.build(next.write(unknownHeaderFields));
    InFlightCall call = InFlightCall.toCommit(taken);
    inFlightCall = call;
    sent = true;
    try {
      long version = SharedArrays.commit(session, batch, options.storeTimeout());
      return unlessAbandoned(() -> committed(pending, version, call));
    } catch (LimitExceededException e) {
      return unlessAbandoned(() -> splitOrRefuse(taken, e));
    } catch (UnavailableException e) {
      return unlessAbandoned(() -> failAsUnreachable(taken, e));
    } catch (StorageException e) {
      return unlessAbandoned(() -> Optional.of(end(taken, e)));
    }
  }

  /** Handles a call's result, unless the overdue check has already failed its callers. */
  private synchronized Optional<Termination> unlessAbandoned(Supplier<Optional<Termination>> next) {
    inFlightCall = null;
    if (termination != null) {
      return Optional.of(
          new Termination(Termination.Reason.OUTCOME_UNKNOWN, "overdue", Optional.empty()));
    }
    return next.get();
  }

  private Optional<Termination> committed(PendingBatch pending, long version, InFlightCall call) {
    Duration took = call.age();
    patience.took(took.toNanos());
    registry = new Registry(version, session.epoch(), pending.records());
    ring = pending.ring();
    header = header.raisedTo(pending.level());
    owner.published(registry);
    Optional<Termination> end =
        Optional.ofNullable(pending.moveCommit()).map(last -> last.activateTarget(version, owner));
    outcomeNotifier.answered(pending, version, Optional.of(took));
    // A successful commit proves that this session still leads.
    outcomeNotifier.confirmed(pendingOperations.takeConfirmations());
    return end;
  }

  private Optional<Termination> failAsUnreachable(
      List<? extends Submission> taken, UnavailableException e) {
    String why = "the registry's storage could not be reached, and nothing was changed: ";
    outcomeNotifier.failed(
        taken, new UnreachableException(why + e.getMessage(), e), Failure.UNREACHABLE);
    return Optional.empty();
  }

  /**
   * A storage may reject a batch that is within its stated limits. Retries the operations one by
   * one to find the one that is too large.
   */
  private Optional<Termination> splitOrRefuse(
      List<Submission.OfOperation<?>> taken, LimitExceededException limit) {
    if (taken.size() == 1) {
      taken.get(0).refuse(Refusal.Cause.LIMIT, String.valueOf(limit.getMessage()));
      outcomeNotifier.refused(taken.get(0), registry.version());
      return Optional.empty();
    }
    pendingOperations.putBack(taken);
    return Optional.empty();
  }

  private Termination end(List<? extends Submission> inFlight, StorageException e) {
    SessionFailure end = SessionFailure.of(e);
    LOG.error("{}; the registrar is terminating", end.termination().explanation(), e);
    outcomeNotifier.failed(inFlight, end.exception(), end.failure());
    return end.termination();
  }
}
