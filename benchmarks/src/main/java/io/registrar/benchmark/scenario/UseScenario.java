package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.SyncBaseline;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import java.lang.management.ManagementFactory;

/** What an embedder can expect of one storage: latency, rate and heap. */
final class UseScenario {
  private UseScenario() {}

  static void run(Trial trial, StoreLocation location) throws Exception {
    SampleAgents agents = new SampleAgents(trial.options().records);
    WriteLoad load = new RegistrarTarget(RegistrarTarget.recover(location), agents).filled();
    load.warmUp(trial.options().warmUpSeconds);
    measure(trial, load);
  }

  /** Takes a load that has warmed up. */
  static void measure(Trial trial, WriteLoad load) throws Exception {
    SyncBaseline.compare(trial, load);
    load.rate(64, trial.options().seconds / 4); // not counted
    trial.report("rate64", load.rate(64, trial.options().seconds));
    System.gc();
    trial.report("heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6);
  }
}
