package io.registrar.log.sim.endurance;

import io.registrar.log.sim.RandomStream;
import io.registrar.log.sim.oracle.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One run under poor conditions that last. It judges, while they last:
 *
 * <ul>
 *   <li>R2: a leader that reaches a majority keeps its lease. A member that is syncing a fetched
 *       snapshot answers no heartbeat, so it does not count towards that majority.
 *   <li>R3: a leader is elected, and its commits and reads go on as the disks and links allow.
 *   <li>R4: what waits for a disk stays within its bound; see {@link Machine}.
 *   <li>R5: the leader's log stays within its bound; see {@link KeptLog}.
 * </ul>
 */
final class Endurance {
  /** How a run ends that breaks no rule. */
  enum Outcome {
    LEASE_KEPT,
    /** The majority needed a member that was syncing a fetched snapshot. The run ends there. */
    LEASE_LOST_TO_A_SNAPSHOT
  }

  private static final long STEP_MILLIS = 100;
  private static final long PERIOD_MILLIS = 25_000;

  /** A member that starts must sync its start, and wait out any lease that it may have granted. */
  private static final long RECOVERY_MILLIS = 6_000;

  private final Conditions conditions;
  private final Cluster cluster;
  private final RandomStream random;

  Endurance(long seed, Conditions conditions) {
    this.conditions = conditions;
    this.cluster = new Cluster(seed, conditions.mild());
    this.random = RandomStream.of(seed, "faults");
  }

  /**
   * @throws Violation of a rule above, or of an invariant of safety
   */
  Outcome run() {
    cluster.machines().forEach(Machine::start);
    cluster.runFor(Cluster.BOOTSTRAP_MILLIS - 1);
    if (conditions.fromTheStart()) {
      cluster.changeTo(conditions);
    }
    Machine leader = awaitLeader(cluster.machines());
    cluster.changeTo(conditions);
    List<Machine> others = without(leader);
    if (conditions.has(Hardship.FORMER_LEADER)) {
      if (!keepsLease(leader, List.of(), random.between(0, 5_000), 0)) {
        return Outcome.LEASE_LOST_TO_A_SNAPSHOT;
      }
      Machine former = leader;
      new Minority(cluster, random, List.of(former)).isolate();
      leader = awaitLeader(without(former));
      others = without(leader);
      others.remove(former);
      others.add(0, former);
    }
    int few = conditions.members() / 2;
    List<Machine> first = others.subList(0, few);
    Minority minority = new Minority(cluster, random, first);
    minority.begin();
    boolean kept = keepsLease(leader, first, PERIOD_MILLIS, 0);
    if (kept && conditions.has(Hardship.TURNS)) {
      minority.heal();
      kept = keepsLease(leader, first, RECOVERY_MILLIS, 0);
      if (kept) {
        List<Machine> second = others.subList(few, 2 * few);
        new Minority(cluster, random, second).begin();
        kept = keepsLease(leader, second, PERIOD_MILLIS, catchUpMillis());
      }
    }
    return kept ? Outcome.LEASE_KEPT : Outcome.LEASE_LOST_TO_A_SNAPSHOT;
  }

  private List<Machine> without(Machine one) {
    List<Machine> others = new ArrayList<>(cluster.machines());
    others.remove(one);
    return others;
  }

  /** An election may be split, and must first decide an entry of the former leader. */
  private Machine awaitLeader(List<Machine> candidates) {
    long began = cluster.now();
    while (cluster.now() - began < 3_000 + 3 * conditions.patienceMillis()) {
      cluster.runFor(STEP_MILLIS);
      Optional<Machine> leader = candidates.stream().filter(it -> it.master().leads()).findFirst();
      if (leader.isPresent()) {
        return leader.get();
      }
    }
    throw new Violation("R3", "nobody leads from " + began + " to " + cluster.now() + " ms");
  }

  /** What a member may need to fetch and sync all that was ever committed. */
  private long catchUpMillis() {
    long bytes = cluster.machines().stream().mapToLong(it -> it.master().committedBytes()).sum();
    long fetches = 2 + bytes / Conditions.BOUNDS.catchUpBytes();
    long syncs = 4 + 2 * bytes / Conditions.BOUNDS.unsyncedBytes();
    return conditions.transferMillis(bytes)
        + fetches * 2 * conditions.oneWayMillis()
        + syncs * conditions.syncMillis();
  }

  /** Judges the leader for so long. Returns false if it loses its lease in the way R2 allows. */
  private boolean keepsLease(Machine leader, List<Machine> victims, long millis, long extraMillis) {
    Master master = leader.master();
    int lost = master.leasesLost();
    long began = cluster.now();
    long patience = conditions.patienceMillis() + extraMillis;
    while (cluster.now() - began < millis) {
      cluster.runFor(STEP_MILLIS);
      leader.requireBoundedLog();
      String who = "at " + cluster.now() + " ms, the leader m" + (leader.index + 1);
      if (master.leasesLost() > lost) {
        if (hadMajority(leader, victims)) {
          throw new Violation("R2", who + " has lost its lease");
        }
        return false;
      }
      if (cluster.now() - master.committedAt() > patience) {
        throw new Violation("R3", who + " has committed nothing for " + patience + " ms");
      }
      if (cluster.now() - Math.max(began, master.readAt()) > 2 * patience) {
        throw new Violation("R3", who + " has read nothing for " + 2 * patience + " ms");
      }
    }
    return true;
  }

  /** Whether a majority was free to renew the leader's last lease. */
  private boolean hadMajority(Machine leader, List<Machine> victims) {
    long free =
        cluster.machines().stream()
            .filter(it -> !victims.contains(it) && !it.wasInstallingDuringLease(leader.leasedAt()))
            .count();
    return free > conditions.members() / 2;
  }
}
