package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;

import io.registrar.leader.LeaderElector;
import io.registrar.simulation.Run;
import io.registrar.simulation.world.Database;
import io.registrar.simulation.world.Disk;
import io.registrar.simulation.world.Host;
import io.registrar.simulation.world.Host.Loss;
import io.registrar.simulation.world.Link;
import io.registrar.simulation.world.Network;
import java.util.List;
import java.util.stream.Stream;

/** Brings faults about. Each runs on a thread of its own, so they overlap. */
final class Faults {
  private final Run run;
  private final Cluster cluster;
  private final Excuses excuses;
  private final Callers callers;
  private final Rollouts rollouts;
  private final LogOperator log;
  private final DatabaseOperator database;

  Faults(Cluster cluster, Callers callers) {
    this.run = cluster.run;
    this.cluster = cluster;
    this.excuses = cluster.excuses;
    this.callers = callers;
    this.rollouts = new Rollouts(cluster);
    this.log = new LogOperator(cluster);
    this.database = new DatabaseOperator(cluster);
  }

  /** Returns when the fault is over. */
  void inject(Fault fault) throws Exception {
    Machine machine =
        fault == Fault.PEER_LINK || fault == Fault.CLOCK
            ? run.anyOf(cluster.machines)
            : cluster.victim();
    Instance instance = machine.instance;
    long time = run.between(run.any(50 * MS, 5 * SECOND), 90 * SECOND);
    Loss some = run.any(Loss.NOTHING, Loss.NOTHING, Loss.REBOOT);
    run.note("fault " + fault, machine.host.name + " for " + time / MS + " ms");
    switch (fault) {
      case HAND_OVER -> instance.tell("handOver", LeaderElector::handOver);
      case RESIGN -> instance.tell("resign", LeaderElector::resign);
      case BURST -> callers.burst(instance);
      case BLOCK -> hinder(fault, () -> callers.block(time / 3));
      case CLOCK -> cluster.ifFree(fault, () -> skewClock(machine.host, 2 * time));
      case PAUSE -> hinder(instance, () -> instance.pause(time));
      case KILL, RESTART ->
          cluster.ifFree(machine, () -> machine.restart(fault == Fault.RESTART, time, some));
      case POWER_CUT -> cluster.ifFree(machine, () -> machine.restart(false, time, Loss.POWER));
      case BLACKOUT ->
          cluster.ifFree(fault, () -> cluster.alone(cluster.machines, () -> blackOut(time)));
      case STORAGE_LINK -> excuses.hinder(() -> disturb(some(storageLinks(machine)), time));
      case PEER_LINK -> disturb(some(links(cluster.world.calls, machine, hosts())), time);
      case OUTAGE ->
          excuses.hinder(
              () ->
                  disturb(
                      cluster.machines.stream().flatMap(it -> storageLinks(it).stream()).toList(),
                      time));
      case DISK -> hinder(machine.host.disk, () -> upsetDisk(machine, time));
      case LOST_DISK -> cluster.ifFree(log, () -> log.loseDisk(machine, time));
      case DEPLOY -> cluster.ifFree(rollouts, rollouts::deploy);
      case DATABASE -> hinder(fault, () -> database.misbehave(time));
      case RESTORE -> cluster.ifFree(rollouts, () -> database.backUpAndRestore(time));
      case MOVE -> cluster.ifFree(rollouts, database::move);
      case ROT -> cluster.ifFree(log, () -> log.rot(time));
      case MEMBERS -> cluster.ifFree(log, () -> log.replace(machine, time));
    }
  }

  private void hinder(Object subject, Run.Task fault) throws Exception {
    cluster.ifFree(subject, () -> excuses.hinder(fault));
  }

  private void skewClock(Host host, long time) throws InterruptedException {
    boolean checked = cluster.model.backend.hasClock();
    long skew = run.any(-1, 1) * run.between(SECOND, 120 * MINUTE);
    run.note("clock", host.name + " " + skew / MS + " ms");
    excuses.clocksWereWrong = true;
    excuses.timersMayBeEarly = !checked;
    // A log remembers its members' clocks for some minutes.
    excuses.timersMayBeLateUntil =
        checked ? run.now() + time + (cluster.isOnLog() ? 7 : 1) * MINUTE : Long.MAX_VALUE;
    host.setClockAhead(skew);
    sleep(time);
    host.setClockAhead(0);
  }

  private void blackOut(long time) throws Exception {
    excuses.hinder(
        () -> {
          cluster.machines.forEach(it -> it.stop(false));
          for (Machine machine : cluster.machines) {
            sleep(run.between(MS, time));
            machine.start(Loss.POWER);
          }
        });
  }

  private void upsetDisk(Machine machine, long time) throws InterruptedException {
    Disk disk = machine.host.disk;
    disk.state = anyButTheFirst(Disk.State.values());
    machine.diskFailedUntil = run.now() + time;
    run.note("disk " + disk.state, machine.host.name);
    sleep(time);
    disk.state = Disk.State.SOUND;
    run.note("disk SOUND", machine.host.name);
  }

  private <T> T anyButTheFirst(T[] states) {
    return states[1 + run.below(states.length - 1)];
  }

  private List<String> hosts() {
    return cluster.machines.stream().map(it -> it.host.name).toList();
  }

  private List<Link> storageLinks(Machine machine) {
    return links(
        cluster.world.storage, machine, cluster.isOnLog() ? hosts() : List.of(Database.PLACE));
  }

  private static List<Link> links(Network network, Machine machine, List<String> places) {
    String own = machine.host.name;
    return places.stream()
        .filter(it -> !it.equals(own))
        .flatMap(it -> Stream.of(network.link(own, it), network.link(it, own)))
        .toList();
  }

  private List<Link> some(List<Link> links) {
    return run.oneIn(2) ? links : links.stream().filter(it -> run.oneIn(2)).toList();
  }

  private void disturb(List<Link> links, long time) throws InterruptedException {
    Link.State state = anyButTheFirst(Link.State.values());
    run.note("links " + state, links);
    links.forEach(it -> it.state = state);
    sleep(time);
    links.forEach(it -> it.state = Link.State.SOUND);
    run.note("links SOUND", links);
  }
}
