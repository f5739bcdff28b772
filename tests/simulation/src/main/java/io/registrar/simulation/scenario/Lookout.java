package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;

import io.registrar.leader.LeaderEnd;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.world.Host;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks twice a second that what must happen does, and restarts an elector that has ended. */
final class Lookout {
  /** A takeover whose request is lost waits for the rest of its fetch timeout. */
  private static final long LOST_FETCH = 20 * SECOND;

  private final Run run;
  private final Cluster cluster;
  private final Excuses excuses;
  private final Set<Instance> restarted = new HashSet<>();
  private long excusedAt;

  Lookout(Cluster cluster) {
    this.run = cluster.run;
    this.cluster = cluster;
    this.excuses = cluster.excuses;
  }

  void watch() throws InterruptedException {
    for (; ; sleep(SECOND / 2)) {
      List<Machine> leaders = cluster.leaders();
      requireLeader(leaders);
      if (leaders.size() == 1) {
        requireExpiry(Math.max(leaders.get(0).instance.leadsSince, excuses.hinderedUntil()));
      }
      cluster.machines.forEach(this::supervise);
    }
  }

  private void requireLeader(List<Machine> leaders) {
    boolean allFit =
        cluster.machines.stream()
            .allMatch(
                it -> it.instance.serves() && it.instance.program.version() == cluster.newest);
    excusedAt =
        !allFit || !leaders.isEmpty()
            ? run.now()
            : Math.max(excusedAt, excuses.hinderedUntil() + LOST_FETCH);
    run.check(run.now() < excusedAt + 30 * SECOND, Promise.SOMEBODY_LEADS_SOON, excusedAt / SECOND);
  }

  private void requireExpiry(long since) {
    long now = run.now();
    boolean mayHoldLateNote = cluster.isOnLog() && excuses.hinderedUntil() > 0;
    long lateUntil =
        Math.max(
            excuses.timersMayBeLateUntil,
            mayHoldLateNote ? excuses.hinderedUntil() + 6 * MINUTE : 0);
    Model.State state = cluster.model.state;
    state
        .timers()
        .forEach(
            (name, it) ->
                run.check(
                    now - 2 * SECOND
                        < Math.max(Math.max(it.due(), it.setAt()), Math.max(since, lateUntil)),
                    Promise.A_TIMER_IS_ABOUT_A_SECOND_LATE_AT_MOST,
                    name,
                    it));
    state
        .leases()
        .forEach(
            (name, at) ->
                run.check(
                    excuses.clocksWereWrong
                        || now < Math.max(since + 15 * SECOND, at + 12 * SECOND),
                    Promise.THE_LEASE_OF_A_DEAD_WORKER_GOES,
                    name,
                    at));
  }

  private void supervise(Machine machine) {
    Instance instance = machine.instance;
    LeaderEnd end = instance.end;
    if (end != null && restarted.add(instance)) {
      run.note("ended " + end.reason(), instance.process.name);
      run.check(
          end.hasMoved() || instance.mayEnd || machine.diskFailedUntil > instance.startedAt,
          Promise.AN_ELECTOR_OUTLIVES_THESE_FAULTS,
          instance.process.name,
          end);
      run.start(
          run.outside,
          "supervisor",
          () ->
              cluster.alone(
                  List.of(machine),
                  () -> {
                    if (machine.instance == instance) {
                      machine.restart(true, 5 * SECOND, Host.Loss.NOTHING);
                    }
                  }));
    }
  }
}
