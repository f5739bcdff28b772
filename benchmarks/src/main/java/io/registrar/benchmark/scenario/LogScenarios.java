package io.registrar.benchmark.scenario;

import io.registrar.Registrar;
import io.registrar.benchmark.harness.Latencies;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.SlowSync;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import io.registrar.spi.Storage;
import java.util.ArrayList;
import java.util.List;

/** Callers in the leader of a replicated log. Each follower is a process that only replicates. */
public final class LogScenarios {
  private final List<Process> followers = new ArrayList<>();
  private final WriteLoad load;

  private LogScenarios(Trial trial, int size, int agents) throws Exception {
    List<StoreLocation> members =
        size == 1
            ? List.of(StoreLocation.log(trial.directory()))
            : StoreLocation.members(trial, Loopback.freePorts(size));
    for (StoreLocation member : members.subList(1, size)) {
      followers.add(Subprocess.java(LogScenarios.class, member.arguments()).process());
    }
    Registrar registrar = RegistrarTarget.recover(members.get(0));
    load = new RegistrarTarget(registrar, new SampleAgents(agents)).filled();
  }

  /** Starts the members, and returns the load on their leader after its warm-up. */
  public static WriteLoad start(Trial trial, int size, int agents) throws Exception {
    WriteLoad load = new LogScenarios(trial, size, agents).load;
    load.warmUp(trial.options().warmUpSeconds * (size == 1 ? 1 : 2));
    return load;
  }

  static void callers(Trial trial, int size) throws Exception {
    UseScenario.measure(trial, start(trial, size, trial.options().records));
  }

  static void paced(Trial trial) throws Exception {
    start(trial, 3, SampleAgents.FEW).reportLatencies(trial);
  }

  /** There is no election, so the leader cannot hand over and keeps its slow disk throughout. */
  static void oneSlowDisk(Trial trial) throws Exception {
    LogScenarios log = new LogScenarios(trial, 3, SampleAgents.FEW);
    log.load.warmUp(2 * trial.options().warmUpSeconds);
    double seconds = trial.options().pacedSeconds / 2;
    Latencies all = new Latencies();
    for (int run = 0; run < Latencies.RUNS; run++) {
      all.add("-healthy", log.load.latencies(1_000, seconds));
      SlowSync.during(
          trial,
          ProcessHandle.current(),
          () -> all.add("-leader", log.load.latencies(1_000, seconds)));
      SlowSync.during(
          trial,
          log.followers.get(0).toHandle(),
          () -> all.add("-follower", log.load.latencies(1_000, seconds)));
      log.load.latencies(1_000, 2); // not counted, because the slow follower is catching up
    }
    all.report(trial);
  }

  /** A follower. */
  public static void main(String[] arguments) throws Exception {
    try (Storage member = StoreLocation.parse(arguments).source().open()) {
      Subprocess.exitWithParent();
    }
  }
}
