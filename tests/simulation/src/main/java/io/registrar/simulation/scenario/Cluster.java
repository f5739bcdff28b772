package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.until;

import io.registrar.leader.ElectorBuilder;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.world.RealLog;
import io.registrar.simulation.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Three machines, with the settings that the seed has drawn. */
final class Cluster {
  final Run run;
  final World world;
  final Excuses excuses;
  final Model model;
  final List<Machine> machines = new ArrayList<>();

  /** The highest version that may have converted the records. */
  int newest;

  private final int capacity;
  private final Duration copyAge;
  private final boolean limitsOperations;
  private final Set<Object> busy = new HashSet<>();
  private int ledVersion;

  Cluster(Run run) throws IOException {
    this.run = run;
    this.world = World.begin(run);
    this.excuses = new Excuses(run);
    this.model = new Model(world, excuses);
    this.capacity = run.any(4, 10_000, 10_000);
    this.copyAge = Duration.ofSeconds(run.any(1, 5, 5));
    this.limitsOperations = run.oneIn(3);
    boolean allMayLead = !run.oneIn(5);
    run.note(
        "settings",
        model.backend
            + " capacity="
            + capacity
            + " limited="
            + limitsOperations
            + " allMayLead="
            + allMayLead);
    for (String name : List.of("A", "B", "C")) {
      machines.add(new Machine(this, name, allMayLead || !machines.isEmpty()));
    }
  }

  ElectorBuilder configure(ElectorBuilder builder, Instance of) {
    return builder
        .copyAge(copyAge)
        .listener(registrar -> beginsToLead(of))
        .options(
            it ->
                (limitsOperations ? it.operationLimit(Duration.ofSeconds(10)) : it)
                    .queueCapacity(capacity));
  }

  private void beginsToLead(Instance leader) {
    run.note("leads", leader.process.name);
    for (Machine machine : machines) {
      Instance other = machine.instance;
      boolean couldLead =
          machine.mayLead
              && other.serves()
              && other.program.version() == ledVersion
              && run.now() > Math.max(excuses.hinderedUntil(), other.startedAt) + 20 * SECOND;
      run.check(
          leader.program.version() == ledVersion || !couldLead,
          Promise.OLD_INSTANCES_KEEP_THE_LEAD,
          leader.process.name,
          other.process.name);
    }
    ledVersion = leader.program.version();
  }

  boolean isOnLog() {
    return model.backend instanceof RealLog;
  }

  List<Machine> leaders() {
    return machines.stream().filter(it -> it.instance.leads()).toList();
  }

  Instance anyInstance() {
    return run.anyOf(machines).instance;
  }

  /** Mostly the leader. */
  Machine victim() {
    return run.anyOf(run.oneIn(3) || leaders().isEmpty() ? machines : leaders());
  }

  /** Waits until no other task has any of these subjects, and then runs this one. */
  void alone(List<?> subjects, Run.Task task) throws Exception {
    until(() -> Collections.disjoint(busy, subjects));
    busy.addAll(subjects);
    task.run();
    subjects.forEach(busy::remove);
  }

  /** The same, but does nothing if it would have to wait. */
  void ifFree(Object subject, Run.Task task) throws Exception {
    if (!busy.contains(subject)) {
      alone(List.of(subject), task);
    }
  }
}
