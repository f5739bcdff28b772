package io.registrar.benchmark.scenario;

import io.registrar.Registrar;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.harness.WriteLoad;
import io.registrar.leader.LeaderElector;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Callers in the leader of three electors on the log. Unlike the followers of {@link LogScenarios},
 * each standby keeps a copy of the records.
 */
final class ElectorScenarios {
  private ElectorScenarios() {}

  /** Starts the electors, and returns the load on their leader after its warm-up. */
  static WriteLoad start(Trial trial) throws Exception {
    List<StoreLocation> members = StoreLocation.members(trial, Loopback.freePorts(3));
    for (StoreLocation member : members.subList(1, 3)) {
      Subprocess.java(ElectorScenarios.class, member.arguments());
    }
    Registrar registrar = members.get(0).elector(leading -> {}).awaitLead(Duration.ofMinutes(2));
    WriteLoad load =
        new RegistrarTarget(registrar, new SampleAgents(trial.options().records)).filled();
    load.warmUp(2 * trial.options().warmUpSeconds);
    return load;
  }

  /** A standby. It hands over whenever it is elected, until the callers' process leads. */
  public static void main(String[] arguments) throws Exception {
    CompletableFuture<LeaderElector> self = new CompletableFuture<>();
    self.complete(
        StoreLocation.parse(arguments)
            .elector(leading -> self.thenAcceptAsync(LeaderElector::handOver)));
    Subprocess.exitWithParent();
  }
}
