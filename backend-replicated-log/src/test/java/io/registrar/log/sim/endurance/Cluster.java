package io.registrar.log.sim.endurance;

import io.registrar.log.internal.consensus.message.ProtocolVersion;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.sim.RandomStream;
import io.registrar.log.sim.Schedule;
import io.registrar.log.sim.oracle.Ensemble;
import io.registrar.log.sim.oracle.Oracle;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The machines of one run, their virtual time, and the oracle that watches their safety. */
final class Cluster {
  /** The time that the members get to create their log, and a master to start. */
  static final long BOOTSTRAP_MILLIS = 2_000;

  final Oracle oracle = new Oracle();

  private final Schedule schedule;
  private final List<Machine> machines = new ArrayList<>();
  private Conditions conditions;
  private long requests;

  Cluster(long seed, Conditions conditions) {
    this.schedule = new Schedule(seed);
    this.conditions = conditions;
    oracle.clocksAreRight();
    SortedSet<MemberId> ids = new TreeSet<>();
    for (int id = 1; id <= conditions.members(); id++) {
      ids.add(new MemberId(id));
    }
    for (MemberId id : ids) {
      ReplicaConfig config =
          new ReplicaConfig(
              id, ids, Pace.DEFAULT.timing(), Conditions.BOUNDS, ProtocolVersion.NEWEST);
      machines.add(
          new Machine(this, id.value() - 1, config, RandomStream.of(seed, "machine " + id)));
    }
  }

  List<Machine> machines() {
    return machines;
  }

  Machine machine(int index) {
    return machines.get(index);
  }

  Conditions conditions() {
    return conditions;
  }

  void changeTo(Conditions next) {
    conditions = next;
  }

  Ensemble ensemble() {
    return oracle.ensembles().ours().orElseThrow();
  }

  RequestId nextRequest() {
    return new RequestId(++requests);
  }

  long now() {
    return schedule.now();
  }

  void after(long millis, Runnable what) {
    schedule.after(millis, what);
  }

  void runFor(long millis) {
    long end = now() + millis;
    while (schedule.step(end)) {
      // Each step is one event, and the oracle checks it.
    }
  }
}
