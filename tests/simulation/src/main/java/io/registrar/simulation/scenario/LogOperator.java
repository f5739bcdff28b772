package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;
import static io.registrar.simulation.Run.sleep;
import static io.registrar.simulation.Run.until;

import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.world.Disk;
import io.registrar.simulation.world.Host;
import io.registrar.simulation.world.RealLog;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What costs a member its vote. As {@code replicated-log.md} demands, that happens to one member at
 * a time, so each method returns only when all vote again.
 */
final class LogOperator {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private interface Change {
    void make(MembershipAdmin members) throws StorageException;
  }

  private final Run run;
  private final Cluster cluster;

  LogOperator(Cluster cluster) {
    this.run = cluster.run;
    this.cluster = cluster;
  }

  /** On a database, that loses only the witness. */
  void loseDisk(Machine machine, long time) throws Exception {
    awaitVoters();
    machine.damaged = true;
    cluster.alone(List.of(machine), () -> machine.restart(false, time, Host.Loss.DISK));
    awaitVoters();
  }

  /** Nobody stops meanwhile. Then the members restart, one at a time. */
  void rot(long time) throws Exception {
    awaitVoters();
    List<Object> held = new ArrayList<>(cluster.machines);
    cluster.machines.forEach(it -> held.add(it.host.disk));
    cluster.alone(held, () -> rotAndRestart(time));
  }

  private void rotAndRestart(long time) throws Exception {
    awaitVoters();
    List<Machine> rotten = cluster.machines.stream().filter(it -> !run.oneIn(3)).toList();
    List<Long> before = rotten.stream().map(it -> it.gauge("log_recoveries")).toList();
    for (Machine machine : rotten) {
      machine.damaged = true;
      changeAByte(machine.host.disk);
    }
    sleep(time + 30 * SECOND);
    List<Long> after = rotten.stream().map(it -> it.gauge("log_recoveries")).toList();
    run.check(after.equals(before), Promise.A_RUNNING_MEMBER_KEEPS_ITS_LOG, before, after);
    for (Machine machine : rotten) {
      awaitMended(machine);
    }
    for (Machine machine : rotten) {
      machine.restart(true, run.between(MS, SECOND), Host.Loss.NOTHING);
      awaitVoters();
    }
  }

  private void changeAByte(Disk disk) throws IOException {
    Path segment =
        run.anyOf(
            disk.files().stream()
                .filter(it -> it.toString().matches(".*/current/segment-\\d*\\.log"))
                .toList());
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      int at = run.below(Math.max(1, (int) file.length()));
      file.seek(at);
      int was = file.read();
      file.seek(at);
      file.write(was ^ (1 << run.below(8)));
      run.note("rot", segment.getFileName() + " at " + at);
    }
    disk.keep(segment);
  }

  private void awaitMended(Machine machine) throws InterruptedException {
    long start = run.now();
    while (machine
        .instance
        .look("warnings", it -> it.warnings().toString())
        .orElse("")
        .contains("a read of ")) {
      run.check(
          run.now() < Math.max(start, cluster.excuses.hinderedUntil()) + MINUTE,
          Promise.A_CHECKPOINT_REMOVES_DAMAGE_THAT_WAS_MET,
          machine.host.name);
      sleep(SECOND);
    }
  }

  /** A member that is removed stops for good, and joins again with an empty disk. */
  void replace(Machine machine, long time) throws Exception {
    int member = RealLog.memberOf(machine.host);
    Run.Task removal =
        () -> {
          machine.instance.mayEnd = true;
          changeUntil(
              2,
              members -> {
                if (isIn(members, member)) {
                  members.removeMember(member, TIMEOUT, why -> {});
                }
              });
          machine.damaged = true;
          machine.restart(true, time, Host.Loss.DISK);
        };
    Change addition =
        members -> {
          if (!isIn(members, member)) {
            members.addMember(member, "127.0.0.1:" + member, TIMEOUT);
          }
          members.promoteMember(member, TIMEOUT, why -> {});
        };
    awaitVoters();
    cluster.excuses.hinder(
        () -> {
          cluster.alone(List.of(machine), removal);
          changeUntil(3, addition);
          awaitVoters();
        });
  }

  private static boolean isIn(MembershipAdmin members, int member) {
    return members.members().stream().anyMatch(it -> it.id() == member);
  }

  /** A change that fails may still happen, so only its success ends the tries. */
  private void changeUntil(int voters, Change change) throws InterruptedException {
    for (boolean done = false; !done; sleep(SECOND)) {
      until(() -> !cluster.leaders().isEmpty());
      Machine at = cluster.leaders().get(0);
      Throwable failure =
          at.instance
              .ask(
                  "a change of members",
                  TIMEOUT.multipliedBy(2),
                  it -> {
                    change.make(
                        it.membership()
                            .orElseThrow(() -> new UnavailableException("the log is not open")));
                    return true;
                  })
              .handle((made, why) -> why)
              .join();
      run.note("members " + voters, failure == null ? "done" : failure.getClass().getSimpleName());
      run.trace("  " + failure);
      run.check(
          !(failure instanceof RuntimeException),
          Promise.A_CALL_THROWS_ONLY_WHAT_THE_MANUAL_LISTS,
          failure);
      done = failure == null;
    }
  }

  private void awaitVoters() throws InterruptedException {
    if (cluster.isOnLog()) {
      until(
          () ->
              cluster.machines.stream()
                  .allMatch(
                      it -> it.gauge("log_recovered") == 1 && it.gauge("log_ensemble_size") == 3));
    }
  }
}
