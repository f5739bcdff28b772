package io.registrar.shedlock;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.internal.elector.view.StarterHooks;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistryCopy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Grants, extends and releases locks while this instance leads. Thread-safe. */
final class LockDesk {
  private static final Logger LOG = LoggerFactory.getLogger(RegistrarLockProvider.class);
  private static final String SKIPPED = "is not granted, so this run does not begin";
  private static final String UNEXTENDED = "is not extended, and may run out while this run lasts";
  private static final String UNRELEASED = "is not released, and may stay until lockAtMostFor";

  /** Longer than the default store timeout, so only a blocked operation makes a commit miss it. */
  static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);

  private final LeaderElector elector;
  private final Duration answerWithin;
  private final boolean neverLeads;
  private final LockCountdown countdown;
  private final LockOperations operations;
  private final AtomicBoolean skippedAsStandby = new AtomicBoolean();
  private final RefusedLocks refused = new RefusedLocks();
  final FirstElection firstElection;
  final RunningLocks runs;
  final MissedTurns missed;

  LockDesk(LeaderElector elector, LockCountdown countdown, Duration answerWithin) {
    this.answerWithin = answerWithin;
    this.elector = elector;
    this.neverLeads = StarterHooks.of(elector).neverLeads();
    this.countdown = countdown;
    this.operations = new LockOperations(countdown);
    this.firstElection = new FirstElection(elector);
    this.runs = new RunningLocks(elector);
    this.missed = new MissedTurns(countdown.wall);
  }

  Optional<SimpleLock> lock(LockConfiguration wanted) {
    String id = StoredLock.idOf(wanted.getName());
    Optional<TurnRequest> turn = missed.asking(id);
    if (neverLeads) {
      refused.note(id);
      return Optional.empty();
    }
    boolean admitted = firstElection.admits(id);
    if (admitted && turn.isPresent() && defers(id, turn.get())) {
      LOG.info("the turn of '{}' at {} waits for earlier turns to be made up", id, turn.get().at());
      return Optional.empty();
    }
    Optional<SimpleLock> lock = admitted ? grant(id, wanted, turn) : Optional.empty();
    if (turn.isPresent() && lock.isEmpty()) {
      if (seemsHeld(id)) {
        missed.foundHeld(id, turn.get());
      } else {
        missed.refused(id, turn.get());
      }
    } else if (turn.filter(TurnRequest::isLate).isPresent()) {
      LOG.info("nobody has run '{}' for its turn at {}, so it runs now", id, turn.get().at());
    }
    return lock;
  }

  private boolean defers(String id, TurnRequest turn) {
    Optional<Registrar> term = elector.registrar();
    return term.isPresent() && !seemsHeld(id) && missed.defers(id, turn, term.get());
  }

  private boolean seemsHeld(String id) {
    try {
      return elector
          .registrar()
          .map(Registrar::registry)
          .or(() -> elector.lastCopy().map(RegistryCopy::registry))
          .flatMap(records -> records.get(StoredLock.TYPE, id))
          .filter(operations::isHeld)
          .isPresent();
    } catch (IllegalArgumentException unreadable) {
      return true; // the upkeep warns of it
    }
  }

  private Optional<SimpleLock> grant(
      String id, LockConfiguration wanted, Optional<TurnRequest> turn) {
    RunningLocks.Run run = runs.begin().orElse(null);
    if (run == null) {
      if (elector.registrar().isEmpty() && !skippedAsStandby.getAndSet(true)) {
        LOG.info(
            "the lock '{}' is not granted, because only the leader gets locks; further skips are not logged",
            id);
      }
      return Optional.empty();
    }
    Duration lateBy =
        turn.filter(it -> it.isLate() && it.method().isShared())
            .map(it -> Duration.between(it.at(), countdown.wall.instant()))
            .filter(it -> !it.isNegative())
            .orElse(Duration.ZERO);
    Held lock = new Held(wanted, run, lateBy);
    if (lock.obtain(
        missed.marking(operations.take(id, lock.grant, lock.latestEnd), id, turn), SKIPPED)) {
      missed.granted(id, lateBy);
      return Optional.of(lock);
    }
    // It may be stored all the same, but no run is under way.
    countdown.endsBy(lock.grant, countdown.now());
    run.end();
    return Optional.empty();
  }

  /** Uses only the lengths in its configuration, whose instants are from a wall clock. */
  private final class Held extends AbstractSimpleLock {
    private final String id;
    private final String grant = UUID.randomUUID().toString();
    private final long earliestEnd;
    private final long latestEnd;
    private final RunningLocks.Run run;

    /** A late run's lock rests no longer than the punctual one's would, or it could cost a turn. */
    Held(LockConfiguration wanted, RunningLocks.Run run, Duration lateBy) {
      super(wanted);
      this.run = run;
      long asked = countdown.now();
      id = StoredLock.idOf(wanted.getName());
      earliestEnd = LockCountdown.after(asked, wanted.getLockAtLeastFor().minus(lateBy));
      latestEnd = LockCountdown.after(asked, wanted.getLockAtMostFor());
    }

    @Override
    protected void doUnlock() {
      // Noted first, so that if the commit fails, this instance makes up for it when it next leads.
      countdown.release(grant, earliestEnd);
      missed.released(id);
      commit(operations.settle(List.of(id)), UNRELEASED);
      run.end();
    }

    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration wanted) {
      Held next = new Held(wanted, run, Duration.ZERO);
      if (next.obtain(operations.extend(id, grant, next.grant, next.latestEnd), UNEXTENDED)) {
        return Optional.of(next);
      }
      run.end(); // ShedLock will not release it
      return Optional.empty();
    }

    boolean obtain(Operation<Boolean> operation, String otherwise) {
      if (!commit(operation, otherwise)) {
        return false;
      }
      run.lastsUntil(latestEnd);
      // After a pause or a slow commit, the next leader may have granted it again already.
      return countdown.now() < latestEnd
          || failed(otherwise, "storing it took longer than its lockAtMostFor");
    }

    private boolean commit(Operation<Boolean> operation, String otherwise) {
      Optional<Registrar> registrar = elector.registrar();
      if (registrar.isEmpty()) {
        return failed(otherwise, "this instance no longer leads");
      }
      try {
        // Unlike applyAndWait, this submits the release of a run that was interrupted.
        return registrar
            .get()
            .apply(operation)
            .get(answerWithin.toMillis(), TimeUnit.MILLISECONDS)
            .result();
      } catch (TimeoutException e) {
        return failed(
            otherwise, "its commit has had no answer for " + answerWithin.toSeconds() + " s");
      } catch (ExecutionException e) {
        return failed(otherwise, String.valueOf(e.getCause()));
      } catch (Refusal e) {
        return failed(otherwise, e.toString());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return failed(otherwise, "the thread was interrupted before the outcome was known");
      }
    }

    private boolean failed(String consequence, String reason) {
      LOG.warn("the lock '{}' {}: {}", id, consequence, reason);
      return false;
    }
  }
}
