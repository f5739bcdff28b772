package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.SyncBaseline;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import java.io.IOException;
import java.lang.management.ManagementFactory;

/** What an embedder can expect of one storage: latency, rate and heap. */
final class UseScenario {
  private UseScenario() {}

  static void run(Trial trial, StoreLocation location) throws Exception {
    SampleAgents agents = new SampleAgents(trial.options().records);
    WriteLoad load = new RegistrarTarget(RegistrarTarget.recover(location), agents).filled();
    load.warmUp(trial.options().warmUpSeconds);
    SyncBaseline.compare(trial, load);
    load.reportRates(trial, 1, 64);
    reportHeap(trial);
  }

  static void reportHeap(Trial trial) throws IOException {
    System.gc();
    trial.report("heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6);
  }
}
