package io.registrar.shedlock;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;

import io.registrar.shedlock.internal.ScheduledTurn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.javacrumbs.shedlock.core.SimpleLock;

/** The schedulers of a pair: each has enough threads, which start in any order. */
final class CronSchedulers {
  static final long STEP = 1_000;
  static final long HANGS = 100_000_000;

  /** It is due at {@code offset} in each period, and a run lasts for {@code takes}. */
  record Cron(String name, String lock, long period, long offset, long takes) {}

  record Run(Cron of, long began) {
    long ends() {
      return began + of.takes;
    }
  }

  private record Held(Run run, SimpleLock lock) {}

  final List<Run> runs = new ArrayList<>();
  private final List<Held> held = new ArrayList<>();
  private final List<Call> given = new ArrayList<>();
  private final LockPair pair;
  private final Random random;

  CronSchedulers(LockPair pair, Random random) {
    this.pair = pair;
    this.random = random;
  }

  private final class Call implements ScheduledTurn {
    private final LockInstance on;
    private final Cron cron;
    private final boolean byScheduler;

    Call(LockInstance on, Cron cron, boolean byScheduler) {
      this.on = on;
      this.cron = cron;
      this.byScheduler = byScheduler;
    }

    @Override
    public String name() {
      return cron.name;
    }

    @Override
    public boolean isShared() {
      return true;
    }

    @Override
    public boolean isCronsCall() {
      return byScheduler;
    }

    @Override
    public Optional<Instant> dueAfter(Instant moment) {
      long periods = (moment.toEpochMilli() - cron.offset) / cron.period;
      return Optional.of(Instant.ofEpochMilli((periods + 1) * cron.period + cron.offset));
    }

    @Override
    public void repeat() {
      given.add(new Call(on, cron, true));
    }

    void make() {
      ScheduledTurn.ASKING.set(this);
      Run run = new Run(cron, pair.now());
      on.lock(cron.lock, ofHours(100), ofMillis(0))
          .ifPresent(
              lock -> {
                runs.add(run);
                held.add(new Held(run, lock));
              });
      endRuns();
    }
  }

  void call(LockInstance on, Cron cron) {
    new Call(on, cron, true).make();
  }

  void callByHand(LockInstance on, Cron cron) {
    new Call(on, cron, false).make();
  }

  /** Leaves a mark, as an earlier run has, and lets the standby see that its lock is free. */
  void ranBefore(List<Cron> crons) throws Exception {
    for (Cron cron : crons) {
      call(pair.leader(), new Cron(cron.name, cron.lock, cron.period, cron.offset, 0));
    }
    pair.standby().look();
    runs.clear();
  }

  /** Lets time pass, in which the leader's scheduler calls these methods when they are due. */
  void passUntil(long moment, List<Cron> punctual) throws Exception {
    LockInstance leader = pair.leader();
    while (pair.now() < moment) {
      pair.pass(STEP);
      endRuns();
      punctual.stream()
          .filter(it -> pair.now() % it.period == it.offset)
          .forEach(it -> call(leader, it));
      leader.look();
      Collections.shuffle(given, random);
      while (!given.isEmpty()) {
        given.remove(0).make();
      }
    }
  }

  private void endRuns() {
    List<Held> over = held.stream().filter(it -> it.run.ends() <= pair.now()).toList();
    held.removeAll(over);
    over.forEach(it -> it.lock.unlock());
  }
}
