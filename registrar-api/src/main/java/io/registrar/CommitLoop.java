package io.registrar;

import io.registrar.RegistrarObserver.Failure;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The writer: drives the session, one turn at a time. A turn takes all that waits, decides it in
 * order, commits what changed as one batch, publishes the new view, and has the callers told.
 *
 * <p>Turns are taken by the writer's own thread; by a caller's for its own operation alone, if
 * nothing else waits ({@link #tryCommitOnCallerThread}). Callers are told on another thread, in
 * order, so that nothing of theirs delays a commit.
 */
final class CommitLoop implements Runnable {
  /** Whose writer this is. Called by the thread whose turn it is. */
  interface Owner {
    /** There is a new state, durable. */
    void published(Registry registry);

    /** The registry is active at another place now. */
    void moved(RegistrySuccessor there);

    /** The writer ends; whatever is offered from now on must be refused. */
    void ending(Termination termination);

    /** The writer has told all that waited, and let go of the session. */
    void ended(Termination termination);
  }

  private static final Logger LOG = LoggerFactory.getLogger(CommitLoop.class);

  /** How much longer than its timeout a call may take before the storage is given up. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private final StorageSession session;
  private final Limits limits;
  private final BatchSize usual;
  private final RegistrarOptions options;
  private final SubmissionQueue queue;
  private final Patience patience;
  private final Header carried;
  private final OutcomeNotifier outcomeNotifier;
  private final Owner owner;

  // Held by whoever drives the session; guards what follows, but for what says otherwise.
  private final ReentrantLock turn = new ReentrantLock();

  private final PendingOperations pendingOperations = new PendingOperations();

  // The batch that is being made or answered, and whether the storage has been given it: for
  // whoever waits, if all breaks.
  private List<Submission.OfOperation<?>> inHand = List.of();
  private boolean sent;

  // The call that the storage has now; the fields above do not change while there is one.
  private volatile @Nullable InFlightCall inFlightCall;
  private final Duration overdueAfter;

  // Written by whose turn it is, read by any.
  private volatile RegistryHeader header;

  // Guarded by this.
  private boolean over;

  private Registry registry;
  private AuditRing ring;

  CommitLoop(
      Recovery.Recovered recovered,
      Limits limits,
      BatchSize usual,
      RegistrarOptions options,
      Ages ages,
      SubmissionQueue queue,
      Patience patience,
      OutcomeNotifier outcomeNotifier,
      Owner owner) {
    this.session = recovered.session();
    this.registry = recovered.registry();
    this.header = recovered.header();
    this.carried = recovered.carried();
    this.ring =
        AuditRing.of(registry.records(), options.auditLimits(), options.decisionsKept(), ages);
    this.limits = limits;
    this.usual = usual;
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
      boolean goesOn = true;
      while (goesOn) {
        goesOn = queue.await() && takeTurn();
      }
      closed();
    } finally {
      session.close();
    }
  }

  /**
   * Performs an operation on the calling thread: its future is complete on return, or will be soon
   * if the registrar ends by it. Takes as long as the storage does.
   *
   * @return false, with nothing done, if something else waits, or the storage cannot be driven by a
   *     thread that may be interrupted
   */
  boolean tryCommitOnCallerThread(Submission.OfOperation<?> operation) {
    if (!session.ignoresInterrupts() || queue.size() > 0 || !turn.tryLock()) {
      return false;
    }
    try {
      if (isOver() || !pendingOperations.isEmpty()) {
        return false;
      }
      pendingOperations.add(List.of(operation));
      outcomeNotifier.tellHere(); // nobody else has seen its future: nothing of theirs is run
      step();
      if (isOver()) {
        queue.close(); // the writer's thread ends
      }
      return true;
    } finally {
      outcomeNotifier.tellElsewhere();
      turn.unlock();
    }
  }

  /** The header as it stands over the records of this state. */
  Header headerOver(Registry now) {
    return header.over(now.records()).write(carried);
  }

  /** The registry's feature level. */
  int level() {
    return header.level();
  }

  /** How many operations were taken from the queue, and had no room in the latest batch. */
  int leftOver() {
    return pendingOperations.leftOver();
  }

  /** Until nothing waits; false if the registrar has ended. */
  private boolean takeTurn() {
    turn.lock();
    try {
      while (!isOver()) { // looked at first: what is taken from the queue has to be told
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
      turn.unlock();
    }
  }

  /**
   * The callers of one batch come back within moments of each other. If the first were taken alone,
   * the others would have to wait for a commit of one operation, and every round would cost two.
   */
  private void awaitMoreOperations() {
    if (pendingOperations.company() > 1 && pendingOperations.operations() == 0) {
      queue.awaitAtLeast(pendingOperations.company(), patience.moment());
    }
  }

  private void closed() {
    turn.lock();
    try {
      finish(Termination.CLOSED, List.of());
    } finally {
      turn.unlock();
    }
  }

  private synchronized boolean isOver() {
    return over;
  }

  /** One batch, or what confirms if there is none. */
  private void step() {
    try {
      Optional<Termination> end = pendingOperations.operations() == 0 ? confirm() : commit();
      end.ifPresent(termination -> finish(termination, List.of()));
    } catch (RuntimeException | Error fault) {
      LOG.error("the registrar ends because of a fault in it or in its storage", fault);
      endBy(fault);
    } finally {
      inHand = List.of();
      sent = false;
    }
  }

  /** Ends the registrar, unless the storage was given up, and all were told, before it threw. */
  private synchronized void endBy(Throwable fault) {
    if (over) {
      return;
    }
    if (sent) {
      SessionFailure end = SessionFailure.faultDuringCommit(fault);
      outcomeNotifier.failed(inHand, end.told(), end.failure());
      finish(end.termination(), List.of());
    } else {
      finish(SessionFailure.fault(fault), inHand);
    }
  }

  /**
   * Ends the registrar if the storage has not come back from a call for so long that it breaks its
   * own contract: those who wait must not wait for ever. Called by another thread.
   */
  void endIfOverdue() {
    InFlightCall stuck = inFlightCall;
    if (stuck == null || stuck.age().compareTo(overdueAfter) < 0) {
      return;
    }
    synchronized (this) {
      if (inFlightCall != stuck || over) {
        return;
      }
      SessionFailure end = stuck.overdue(overdueAfter, options.storeTimeout());
      LOG.error("{}; this registrar ends", end.termination().explanation());
      outcomeNotifier.failed(stuck.taken(), end.told(), end.failure());
      finish(end.termination(), List.of());
    }
  }

  /** Refuses what is new, tells all that waits, and lets the owner know. Once. */
  private synchronized void finish(
      Termination termination, List<? extends Submission> alsoUntouched) {
    if (over) {
      return;
    }
    over = true;
    RegistrarEndedException why = new RegistrarEndedException(termination);
    List<Submission> untouched = new ArrayList<>(alsoUntouched);
    untouched.addAll(pendingOperations.end());
    owner.ending(termination); // from here on nothing new is accepted
    untouched.addAll(queue.drain());
    outcomeNotifier.failed(untouched, why, Failure.ENDED);
    owner.ended(termination);
  }

  private Optional<Termination> confirm() {
    inFlightCall = InFlightCall.toConfirm();
    try {
      session.confirm(options.storeTimeout());
      return whileWanted(this::confirmed);
    } catch (UnavailableException e) {
      return whileWanted(() -> unconfirmed(e));
    } catch (StorageException e) {
      return whileWanted(() -> Optional.of(end(pendingOperations.takeConfirmations(), e)));
    }
  }

  private Optional<Termination> confirmed() {
    outcomeNotifier.confirmed(pendingOperations.takeConfirmations());
    return Optional.empty();
  }

  private Optional<Termination> unconfirmed(UnavailableException e) {
    outcomeNotifier.failed(
        pendingOperations.takeConfirmations(), unreachable(e), Failure.UNREACHABLE);
    return Optional.empty();
  }

  private Optional<Termination> commit() {
    PendingBatch pending = gather();
    List<Submission.OfOperation<?>> taken = pending.taken();
    if (pending.keys() == 0) {
      outcomeNotifier.answered(pending, registry.version(), Optional.empty());
      inHand = List.of();
      // Such operations may come without end, and nothing else would ask the storage.
      return pendingOperations.hasConfirmations() ? confirm() : Optional.empty();
    }
    RegistryHeader next = header.raisedTo(pending.level()).over(pending.records());
    MoveCommit moveCommit = pending.departure();
    if (moveCommit != null) {
      next = next.movedTo(moveCommit.successor(), moveCommit.note());
    }
    Batch batch = pending.build(next.write(carried));
    InFlightCall mine = InFlightCall.toCommit(taken);
    inFlightCall = mine;
    sent = true;
    try {
      long version = SharedArrays.commit(session, batch, options.storeTimeout());
      return whileWanted(() -> committed(pending, version, mine));
    } catch (LimitExceededException e) {
      return whileWanted(() -> splitOrRefuse(taken, e));
    } catch (UnavailableException e) {
      return whileWanted(() -> stillLeads(taken, e));
    } catch (StorageException e) {
      return whileWanted(() -> Optional.of(end(taken, e)));
    }
  }

  /** Does what follows a call, unless those who waited for it have been sent away meanwhile. */
  private synchronized Optional<Termination> whileWanted(Supplier<Optional<Termination>> next) {
    inFlightCall = null;
    if (over) {
      return Optional.of(
          new Termination(Termination.Reason.OUTCOME_UNKNOWN, "overdue", Optional.empty()));
    }
    return next.get();
  }

  private Optional<Termination> committed(PendingBatch pending, long version, InFlightCall made) {
    Duration took = made.age();
    patience.took(took.toNanos());
    registry = new Registry(version, session.epoch(), pending.records());
    ring = pending.ring();
    header = header.raisedTo(pending.level());
    owner.published(registry);
    Optional<Termination> end =
        Optional.ofNullable(pending.departure()).map(last -> last.arrive(version, owner));
    outcomeNotifier.answered(pending, version, Optional.of(took));
    // A commit that counts says that this session leads.
    outcomeNotifier.confirmed(pendingOperations.takeConfirmations());
    return end;
  }

  private Optional<Termination> stillLeads(
      List<Submission.OfOperation<?>> taken, UnavailableException e) {
    outcomeNotifier.failed(taken, unreachable(e), Failure.UNREACHABLE);
    return Optional.empty();
  }

  private PendingBatch gather() {
    PendingBatch pending = new PendingBatch(registry, ring, limits, usual);
    inHand = pending.taken();
    pendingOperations.fill(pending, options.clock());
    return pending;
  }

  /**
   * A storage may find a batch too large that is within the limits it stated: find the one to
   * blame.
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
    LOG.error("{}; this registrar ends", end.termination().explanation(), e);
    outcomeNotifier.failed(inFlight, end.told(), end.failure());
    return end.termination();
  }

  private static UnreachableException unreachable(UnavailableException e) {
    return new UnreachableException(
        "the registry's storage could not be reached, and nothing was changed: " + e.getMessage(),
        e);
  }
}
