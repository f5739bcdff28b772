package io.registrar.internal.registrar.commit;

import io.registrar.Refusal;
import io.registrar.RegistrarEndedException;
import io.registrar.RegistrarObserver.Failure;
import io.registrar.UnreachableException;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.registrar.calls.CallSlot;
import io.registrar.internal.registrar.edit.MoveCommit;
import io.registrar.spi.Batch;
import io.registrar.spi.FencedException;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One round of the writer: runs the pending operations in order, commits their changes as one
 * batch, publishes the new state and answers the callers. Also fails them when the registrar ends.
 *
 * <p>Sequential code: {@link CommitLoop} lets one thread in at a time.
 */
final class Committer {
  private static final Logger LOG = LoggerFactory.getLogger(Committer.class);

  private final CommittedState state;
  private final WatchedSession session;
  private final PendingOperations pending;
  private final BatchFiller filler;
  private final OutcomeNotifier notifier;
  private final RegistrarStatus status;
  private final CallSlot slot;
  private final CommitListener listener;
  private final DeduplicatedWarning outage = new DeduplicatedWarning(LOG);

  // The operations of this round, and whether they were sent to the storage.
  private List<Submission.OfOperation<?>> taken = List.of();
  private boolean sent;

  /** Null except between {@link #decideFor} and {@link #storeDecided}. */
  private @Nullable PendingBatch decided;

  /**
   * True from a commit that failed, other than for a limit, until one succeeds. Meanwhile a
   * confirmation does not log the outage as ended.
   */
  private boolean writesFail;

  /**
   * Null unless the next batch is being decided during a commit. The timer reads it too, in {@link
   * #isCommitting}.
   */
  private volatile @Nullable Overlap overlap;

  // The end that follows once the observer has returned, which it may never do.
  private @Nullable RegistrarEnd due;

  /**
   * The first reason to end, which never changes; null until then. This field and the next let a
   * termination resume after memory ran out in the middle of it.
   */
  private @Nullable RegistrarEnd termination;

  /** Whether the end has failed all pending submissions, so that only the status is left to set. */
  private boolean callersFailed;

  /** A commit in the background, and the batch that is decided meanwhile. */
  private record Overlap(
      PendingBatch batch, Batch changes, BackgroundCommit commit, PendingBatch next) {}

  Committer(
      CommittedState state,
      WatchedSession session,
      PendingOperations pending,
      OutcomeNotifier notifier,
      RegistrarStatus status,
      CallSlot slot,
      CommitListener listener) {
    this.state = state;
    this.session = session;
    this.pending = pending;
    this.filler = new BatchFiller(state, pending, session, slot, listener.anyTypeHasGrace());
    this.notifier = notifier;
    this.status = status;
    this.slot = slot;
    this.listener = listener;
  }

  boolean hasEnded() {
    return termination != null;
  }

  /** Takes the queued submissions for the next round. */
  void dequeue() {
    filler.dequeue();
  }

  /** Commits one batch, or confirms leadership if no operation is pending. */
  void round(Clock clock) {
    if (pending.operations() == 0) {
      confirm();
    } else {
      store(decide(clock, true), clock);
    }
  }

  /** As {@link #round}, for one operation whose caller is this thread. */
  void roundFor(Submission.OfOperation<?> operation, Clock clock) {
    pending.add(List.of(operation));
    notifier.notifyInline(); // the future is unpublished, so it has no callbacks
    try {
      store(decide(clock, false), clock);
    } finally {
      notifier.notifyAsync();
    }
  }

  /** The first half of {@link #roundFor}. No other round may come before the second. */
  void decideFor(Submission.OfOperation<?> operation, Clock clock) {
    pending.add(List.of(operation));
    decided = decide(clock, false);
  }

  boolean hasDecided() {
    return decided != null;
  }

  /** The second half of a round that {@link #decideFor} has begun. */
  void storeDecided(Clock clock) {
    PendingBatch batch = Objects.requireNonNull(decided);
    decided = null;
    store(batch, clock);
  }

  private PendingBatch decide(Clock clock, boolean open) {
    PendingBatch batch = filler.begin();
    taken = batch.taken();
    filler.fill(batch, clock, open);
    return batch;
  }

  private void store(PendingBatch batch, Clock clock) {
    if (batch.keys() == 0) {
      confirm(batch);
      endRound();
      return;
    }
    Batch changes = state.toCommit(batch);
    sent = true;
    try {
      if (!filler.isLarge(batch)) {
        committed(batch, changes, session.commit(changes));
      } else {
        commitAndDecideNext(batch, changes, clock);
      }
    } catch (LimitExceededException e) {
      splitOrRefuse(e);
    } catch (StorageException e) {
      writesFail = true;
      failed(taken, e);
    }
    endRound();
  }

  private void commitAndDecideNext(PendingBatch batch, Batch changes, Clock clock)
      throws StorageException {
    PendingBatch next = batch.following();
    Overlap now = new Overlap(batch, changes, session.beginCommit(changes), next);
    overlap = now;
    try {
      filler.decideDuring(now.commit(), batch, next, clock);
    } finally { // an error in a later operation does not make this commit's outcome unknown
      if (!slot.isGivenUp()) {
        stopDeciding(now);
        awaitCommit(now);
      }
    }
    filler.goOnWith(next);
  }

  private void stopDeciding(Overlap now) {
    overlap = null;
    pending.restore(now.next().taken());
  }

  private void awaitCommit(Overlap now) throws StorageException {
    committed(now.batch(), now.changes(), session.await(now.commit()));
    endRound();
  }

  private void endRound() {
    taken = List.of();
    sent = false;
  }

  private void committed(PendingBatch batch, Batch changes, WatchedSession.Durable commit) {
    listener.committed();
    status.published(state.advance(batch, commit.version()), changes);
    status.proven(commit.begun());
    MoveCommit move = batch.moveCommit();
    RegistrarEnd moved = move == null ? null : activateTarget(move, commit.version());
    due = moved;
    notifier.answered(batch, commit.version(), Optional.of(commit.took()));
    writesFail = false;
    outage.ended("the storage takes writes again");
    notifier.confirmed(pending.takeConfirmations()); // the commit proves that this session leads
    if (moved != null) {
      end(moved);
    }
  }

  /** Returns the registrar's termination. */
  private RegistrarEnd activateTarget(MoveCommit move, long version) {
    String moved = "the registry has moved " + move.note();
    try {
      move.activation().at(version);
      status.moved(move.successor());
      LOG.info("{}; its registrar is terminating", moved);
      return RegistrarEnd.moved(moved);
    } catch (StorageException e) {
      String broken = moved + ", but could not be activated there: run the move again";
      LOG.error("{}", broken, e);
      return RegistrarEnd.moved(broken + " (" + e.getMessage() + ")");
    }
  }

  private void confirm() {
    try {
      status.proven(session.confirm());
      confirmed();
    } catch (StorageException e) {
      failed(pending.takeConfirmations(), e);
    }
  }

  /** No commit would fence a batch without changes, though a successor may have outdated it. */
  private void confirm(PendingBatch unchanged) {
    try {
      status.proven(session.confirm());
      notifier.answered(unchanged, state.version(), Optional.empty());
      confirmed();
    } catch (StorageException e) {
      failed(taken, e);
    }
  }

  private void confirmed() {
    notifier.confirmed(pending.takeConfirmations());
    if (!writesFail) { // a full disk still confirms
      outage.ended("the storage answers again");
    }
  }

  /**
   * A storage may reject a batch that is within its stated limits. Retries the operations one by
   * one to find the one that is too large.
   */
  private void splitOrRefuse(LimitExceededException limit) {
    if (taken.size() > 1) {
      pending.putBack(taken);
    } else {
      taken.get(0).refuse(Refusal.Cause.LIMIT, String.valueOf(limit.getMessage()));
      notifier.refused(taken.get(0), state.version());
    }
  }

  private void failed(List<? extends Submission> inFlight, StorageException e) {
    if (e instanceof UnavailableException) {
      listener.failed();
      String why = "the registry's storage could not be reached, and nothing was changed: ";
      notifier.failed(
          inFlight, new UnreachableException(why + e.getMessage(), e), Failure.UNREACHABLE);
      outage.warn("the leader cannot reach its storage", String.valueOf(e.getMessage()));
    } else {
      SessionFailure failure = SessionFailure.of(e);
      String why = failure.end().termination().explanation();
      if (e instanceof FencedException) { // how every deposed leader learns of its successor
        LOG.warn("{}; the registrar is terminating", why);
      } else {
        LOG.error("{}; the registrar is terminating", why, e);
      }
      end(inFlight, failure);
    }
  }

  /** Ends the registrar in the middle of a storage call that was abandoned. */
  void endOverdue(SessionFailure failure) {
    notifier.observeAside();
    end(taken, failure);
  }

  /** Whether a commit may yet have an outcome, which {@link #endStuck} would miss. Thread-safe. */
  boolean isCommitting() {
    Overlap now = overlap;
    return now != null && !now.commit().hasEnded() && !session.isBackgroundBlocked();
  }

  /** Ends the registrar in the middle of an embedder's call that was given up. */
  void endStuck(RegistrarEnd reason) {
    notifier.observeAside();
    Overlap now = overlap;
    if (now != null) {
      stopDeciding(now);
      if (!now.commit().hasEnded()) {
        end(taken, session.overdue());
        return;
      }
      try {
        awaitCommit(now);
      } catch (LimitExceededException e) {
        LOG.debug("the batch in flight was rejected, and fails with the others", e);
      } catch (StorageException e) {
        failed(taken, e);
      }
    }
    if (!hasEnded()) {
      pending.putBack(taken); // those that have an answer keep it
    }
    end(due != null ? due : reason);
  }

  /** Ends the registrar after an unexpected exception in a round. */
  void endAfter(Throwable fault) {
    if (sent) {
      end(taken, SessionFailure.faultDuringCommit(fault));
    } else {
      if (!hasEnded()) {
        pending.putBack(taken);
      }
      end(RegistrarEnd.fault(fault));
    }
  }

  private void end(List<? extends Submission> inFlight, SessionFailure failure) {
    if (!hasEnded()) {
      due = failure.end();
      status.ending(due); // first, so that a caller who fails can tell why
      notifier.failed(inFlight, failure.exception().get(), failure.failure());
    }
    end(failure.end());
  }

  /** Rejects new submissions, fails pending ones and publishes the end. The first reason wins. */
  void end(RegistrarEnd reason) {
    RegistrarEnd why = termination == null ? reason : termination;
    if (!callersFailed) {
      termination = why;
      status.ending(why); // from here on nothing new is accepted
      notifier.failed(pending.end(), new RegistrarEndedException(why.termination()), Failure.ENDED);
      callersFailed = true;
    }
    status.ended(why.termination());
  }
}
