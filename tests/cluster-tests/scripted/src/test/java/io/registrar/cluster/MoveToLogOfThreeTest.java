package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.server.fleet.ChildMaster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters on ZooKeeper move to a log of three while agents come and go. The commands are read
 * from the manual; only addresses, directories and {@code systemctl} are this test's own.
 */
@Tag("long")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MoveToLogOfThreeTest {
  private static final Duration SOON = Duration.ofMinutes(3);
  private static final Duration ENDS_WITHIN = Duration.ofMinutes(10);
  private static final List<Integer> MACHINES = List.of(1, 2, 3);
  private static final int MOVED = 8;

  @TempDir private Path home;
  private final Ports httpPorts = new Ports();
  private final Ports logPorts = new Ports();
  @AutoClose private final Cluster<ChildMaster> masters = new Cluster<>(SOON);

  @Test
  void fromZooKeeperByTheManual() throws Exception {
    List<String> steps = ManualSection.of("planned-changes.md", "Move to a log of three").scripts();
    assertThat(steps).hasSize(5);
    leaveAFormerLog();
    try (Quorum zooKeeper = Quorum.start(40)) {
      install("zk://" + zooKeeper.addresses() + "/registrar");
      for (int machine : MACHINES) {
        restart(machine).await(machine == 1 ? "leads at" : " at http://");
      }
      try (Program fleet = fleet("--agents=200", "--churn=2000000000", "--concurrency=2")) {
        awaitChanges();
        for (int machine : MACHINES) {
          run(machine, steps.get(0));
        }
        run(1, steps.get(1));
        for (int machine : MACHINES) {
          run(machine, steps.get(2).replace("N=1", "N=" + machine));
        }
        for (int machine : List.of(2, 3)) {
          assertThat(masters.member(machine).awaitExit()).isEqualTo(MOVED);
          run(machine, steps.get(3));
          assertThat(Files.deleteIfExists(home.resolve("restart"))).isTrue();
          restart(machine);
        }
        run(1, steps.get(4));
        awaitHealthy();
        awaitChanges();
        assertThat(fleet.isAlive()).as(fleet.text()).isTrue();
        fleet.shutDown();
      }
    }
    restart(1); // with its new flags, and without ZooKeeper
    awaitHealthy();
    assertThat(run(1, "registrar member list --master=$M")).doesNotContain("learner");
    assertThat(MACHINES)
        .allSatisfy(it -> assertThat(work(it).resolve("replicated_log/jobs.log")).exists());
    try (Program check = fleet("--check")) {
      assertThat(check.awaitExit()).as(check.text()).isZero();
    }
  }

  private void leaveAFormerLog() throws Exception {
    for (int machine : MACHINES) {
      List<String> flags =
          List.of(
              "--work_dir=" + work(machine),
              "--port=" + httpPorts.of(machine),
              "--registry_name=jobs",
              "--after_lost_lead=standby",
              "--log_replica_id=" + machine,
              "--log_members=" + logPorts.members(3));
      Command command = ChildMaster.command(flags, ChildMaster.SMALL_HEAP).patience(ENDS_WITHIN);
      masters.start(machine, () -> new ChildMaster(command));
    }
    awaitHealthy();
    for (int machine : MACHINES) {
      masters.member(machine).shutDown();
      assertThat(work(machine).resolve("replicated_log.jobs.ensemble")).exists();
      // The witness would refuse the new registry on ZooKeeper.
      Files.deleteIfExists(work(machine).resolve("registry.witness"));
    }
  }

  private void install(String zooKeeper) throws Exception {
    for (int machine : MACHINES) {
      Files.createDirectory(etc(machine));
      Files.write(
          etc(machine).resolve("reference-master.flags"),
          List.of(
              "work_dir=" + work(machine),
              "registry_name=jobs",
              "port=" + httpPorts.of(machine),
              "after_lost_lead=standby",
              "registry=zookeeper",
              "zk=" + zooKeeper,
              "zk_session_timeout=20secs"));
    }
    run(1, ManualSection.of("security.md", "Certificates").scripts().get(0));
    for (int machine : MACHINES) {
      run(machine, "cp member-" + machine + ".* log-authority.pem /etc/registrar");
    }
  }

  /** Runs a script in a machine's shell, and returns what it has printed. */
  private String run(int machine, String script) throws Exception {
    String local =
        script
            .replace("/etc/registrar", etc(machine).toString())
            .replace("/var/lib/registrar", work(machine).toString())
            .replace("$IP:5051", "10.0.0." + machine + ":5051");
    for (int each : MACHINES) {
      local = local.replace("10.0.0." + each + ":5051", logPorts.address(each));
    }
    String shell =
        String.join(
            "\n",
            "set -eu; cd '" + home + "'; M=" + url(machine),
            "registrar() { '"
                + String.join("' '", java(io.registrar.cli.Main.class, List.of()))
                + "' \"$@\"; }",
            "systemctl() { [ \"$*\" = 'restart reference-master' ] && touch restart; }",
            local);
    Path file = Files.writeString(home.resolve("step.sh"), shell);
    try (Program bash =
        new Program("step", Command.of(List.of("bash", file.toString())).patience(ENDS_WITHIN))) {
      assertThat(bash.awaitExit()).as("%s%n%s", local, bash.text()).isZero();
      return bash.text();
    }
  }

  private void awaitHealthy() throws Exception {
    run(
        1,
        "for _ in $(seq 60); do registrar member list --check --master=$M && exit; sleep 2; done; exit 1");
  }

  private void awaitChanges() {
    long before = journal().toFile().length();
    masters.await("the fleet is at work", () -> journal().toFile().length() > before + 10_000);
  }

  private ChildMaster restart(int machine) {
    masters.history(machine).forEach(Program::shutDown);
    String flags = "--flags_file=" + etc(machine).resolve("reference-master.flags");
    Command command = ChildMaster.command(List.of(flags), ChildMaster.SMALL_HEAP);
    return masters.start(machine, () -> new ChildMaster(command.patience(ENDS_WITHIN)));
  }

  private Program fleet(String... more) {
    List<String> flags = new ArrayList<>(List.of(more));
    flags.add("--master=" + String.join(",", MACHINES.stream().map(this::url).toList()));
    flags.add("--file=" + journal());
    return new Program(
        "fleet",
        Command.of(java(io.registrar.server.fleet.Main.class, flags)).patience(ENDS_WITHIN));
  }

  private static List<String> java(Class<?> main, List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx200m"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(arguments);
    return command;
  }

  private String url(int machine) {
    return httpPorts.url(machine).toString();
  }

  private Path etc(int machine) {
    return home.resolve("etc" + machine);
  }

  private Path work(int machine) {
    return home.resolve("work" + machine);
  }

  private Path journal() {
    return home.resolve("fleet.log");
  }
}
