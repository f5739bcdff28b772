package io.registrar.shedlock;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The runs that hold a lock of this process. Each keeps the leader from handing over. Thread-safe.
 */
final class RunningLocks {
  private final LeaderElector elector;
  private final Set<Run> runs = new HashSet<>();
  private Optional<Registrar> term = Optional.empty();
  private boolean closed;

  RunningLocks(LeaderElector elector) {
    this.elector = elector;
  }

  /** One run, through all extensions of its lock. */
  final class Run {
    private final Queue<Watch> holds = new ConcurrentLinkedQueue<>();
    private volatile long latestEnd = Long.MAX_VALUE;

    private Run(Watch hold) {
      holds.add(hold);
    }

    void lastsUntil(long moment) {
      latestEnd = moment;
    }

    void end() {
      synchronized (RunningLocks.this) {
        runs.remove(this);
        RunningLocks.this.notifyAll();
      }
      holds.forEach(Watch::close);
    }
  }

  /** Empty unless this instance leads, and intends to go on. */
  synchronized Optional<Run> begin() {
    Optional<Run> run = closed ? Optional.empty() : elector.holdLead().map(Run::new);
    run.ifPresent(runs::add);
    return run;
  }

  /** A hold ends with its term, so a run that has outlasted one needs another in the next. */
  synchronized void holdIn(Optional<Registrar> current) {
    if (!current.equals(term)) {
      term = current;
      runs.forEach(run -> elector.holdLead().ifPresent(run.holds::add));
    }
  }

  /** Stops waiting for the runs whose locks have run out by then. */
  void endBy(long moment) {
    all().stream().filter(run -> run.latestEnd <= moment).forEach(Run::end);
  }

  /** Lets no run begin. Returns whether any is under way. */
  synchronized boolean refuseMore() {
    closed = true;
    return !runs.isEmpty();
  }

  /** Lets no run begin, and waits for those that have. Returns whether all have ended. */
  boolean close(Duration most) {
    refuseMore();
    boolean ended = awaitNone(Deadline.after(most));
    endBy(Long.MAX_VALUE);
    return ended;
  }

  /** A run can release its lock only while this instance leads. */
  private synchronized boolean awaitNone(Deadline deadline) {
    while (!runs.isEmpty() && elector.registrar().isPresent() && !deadline.hasPassed()) {
      Uninterruptibly.await(
          deadline.atMost(Duration.ofMillis(250)),
          (time, unit) -> {
            unit.timedWait(this, time);
            return runs.isEmpty();
          });
    }
    return runs.isEmpty();
  }

  private synchronized List<Run> all() {
    return List.copyOf(runs);
  }
}
