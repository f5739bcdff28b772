package io.registrar.shedlock;

import io.registrar.Operation;
import io.registrar.record.Registry;
import io.registrar.shedlock.internal.ScheduledTurn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes up for the turns of scheduled methods that got no free lock, for want of a leader, and that
 * nobody else has run. Thread-safe.
 *
 * <p>Each grant to such a method leaves a mark with the time of day. A mark is stored as a lock
 * that is over. Release 1.10.0 therefore removes the marks when it leads, and so a mark that is
 * there is up to date.
 */
final class MissedTurns {
  private static final Logger LOG = LoggerFactory.getLogger(RegistrarLockProvider.class);

  private final InstantSource wall;

  /** The latest refused turn, which stands for all before it. */
  private final Map<Job, Waiting> waiting = new HashMap<>();

  /**
   * The turn whose repetition is with the scheduler. The next request is taken for it, because an
   * asynchronous method asks on another thread than the scheduler's.
   */
  private final Map<Job, TurnRequest> repeated = new HashMap<>();

  /** By lock, the late run that holds it. */
  private final Map<String, LateRun> lateRuns = new HashMap<>();

  /** Several methods may share a lock. */
  private record Job(String lock, String method) {}

  private record LateRun(Duration by, Optional<TurnRequest> displaced) {}

  private record Waiting(TurnRequest turn, Instant until) {}

  MissedTurns(InstantSource wall) {
    this.wall = wall;
  }

  /** The turn that asks on this thread; empty for any other request. */
  synchronized Optional<TurnRequest> asking(String id) {
    ScheduledTurn method = ScheduledTurn.ASKING.get();
    ScheduledTurn.ASKING.remove();
    if (method == null) {
      return Optional.empty();
    }
    TurnRequest late = repeated.remove(new Job(id, method.name()));
    return Optional.of(
        new TurnRequest(method, late == null ? wall.instant() : late.at(), late != null));
  }

  /**
   * It waits out the slack, so that no instance whose clock is behind has that turn still to come.
   */
  synchronized void refused(String id, TurnRequest turn) {
    waiting.put(
        new Job(id, turn.method().name()),
        new Waiting(turn, wall.instant().plus(TurnRequest.SLACK)));
  }

  synchronized void granted(String id, Duration lateBy) {
    lateRuns.compute(
        id, (any, earlier) -> lateBy.isZero() ? null : new LateRun(lateBy, Optional.empty()));
  }

  /** Any other provider would skip a turn under a held lock too, unless a late run holds it. */
  synchronized void foundHeld(String id, TurnRequest turn) {
    lateRuns.computeIfPresent(id, (any, run) -> new LateRun(run.by, Optional.of(turn)));
  }

  /** A turn that a punctual run would have left free is made up in turn. */
  synchronized void released(String id) {
    LateRun run = lateRuns.remove(id);
    if (run != null) {
      run.displaced
          .filter(turn -> !wall.instant().minus(run.by).isAfter(turn.at()))
          .ifPresent(turn -> refused(id, turn));
    }
  }

  /**
   * Adds the mark to a grant, in the same commit. Only a scheduled method makes its lock's first
   * mark, but every grant keeps it up to date.
   */
  Operation<Boolean> marking(Operation<Boolean> take, String id, Optional<TurnRequest> turn) {
    String mark = markOf(id);
    return edit -> {
      Optional<Instant> lastRun = edit.get(StoredLock.TYPE, mark).map(StoredLock::began);
      if (turn.filter(it -> it.isLate() && !it.isMissed(lastRun)).isPresent()
          || !take.perform(edit)) {
        return false;
      }
      if (turn.isPresent() || lastRun.isPresent()) {
        edit.put(StoredLock.TYPE, new StoredLock(mark, "mark of " + id, 0, null, wall.instant()));
      }
      return true;
    };
  }

  private static String markOf(String id) {
    return StoredLock.idOf("sha256:mark of " + id);
  }

  /** Forgets the turns that have been run or are too old, and repeats the others if it leads. */
  void makeUp(Registry records, boolean leads) {
    Map<Job, Waiting> now;
    synchronized (this) {
      now = Map.copyOf(waiting);
    }
    now.forEach(
        (job, one) -> {
          try {
            decide(job, one, records, leads);
          } catch (RuntimeException e) { // as from a scheduler that has stopped
            LOG.warn("the turn of '{}' at {} is given up", job.lock, one.turn.at(), e);
            forget(job, one);
          }
        });
  }

  private void decide(Job job, Waiting one, Registry records, boolean leads) {
    TurnRequest turn = one.turn;
    Instant now = wall.instant();
    if (now.isBefore(one.until)) {
      return;
    }
    if (!turn.isMissed(records.get(StoredLock.TYPE, markOf(job.lock)).map(StoredLock::began))) {
      forget(job, one);
    } else if (now.isAfter(turn.at().plus(TurnRequest.LATEST))) {
      forget(job, one);
      String words =
          "the turn of '{}' at {} is given up, because this instance has not led within an hour";
      if (turn.method().isShared()) {
        LOG.warn(words, job.lock, turn.at());
      } else { // as on every standby, if the delay is long
        LOG.info(words, job.lock, turn.at());
      }
    } else if (leads && beginRepeat(job, one)) {
      turn.method().repeat();
    }
  }

  private synchronized boolean beginRepeat(Job job, Waiting one) {
    return !repeated.containsKey(job)
        && waiting.remove(job, one)
        && repeated.put(job, one.turn) == null;
  }

  private synchronized void forget(Job job, Waiting one) {
    waiting.remove(job, one);
    repeated.remove(job, one.turn);
  }
}
