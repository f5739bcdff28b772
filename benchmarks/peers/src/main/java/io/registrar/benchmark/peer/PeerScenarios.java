package io.registrar.benchmark.peer;

import io.registrar.benchmark.compare.Build;
import io.registrar.benchmark.compare.Comparison;
import io.registrar.benchmark.compare.Row;
import io.registrar.benchmark.harness.BenchmarkOptions;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.turns.ComparedWork;
import io.registrar.benchmark.turns.Side;
import io.registrar.benchmark.turns.Turns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The main class of a process that measures another system, such as etcd or Aeron Cluster. */
public final class PeerScenarios {
  private static final int CHART_BLOCKS = 2;

  private PeerScenarios() {}

  public static void main(String[] arguments) throws IOException {
    Trial.runAndExit(
        Map.ofEntries(
            Map.entry("paced-jraft", JraftScenario::paced),
            Map.entry("calls-etcd", EtcdScenario::atFollower),
            Map.entry("turns", PeerScenarios::chart),
            Map.entry(
                Comparison.ETCD_SCENARIO, trial -> Row.HTTP.run(trial, side(Row.OTHER, "etcd"))),
            Map.entry("side-etcd", trial -> ComparedWork.of(EtcdScenario.start(trial)).serve()),
            Map.entry("side-aeron", trial -> AeronCallers.start(trial).serve()),
            Map.entry("side-jraft", PeerScenarios::serveJraft)),
        arguments);
  }

  /**
   * A turn must be longer than the time between two snapshots, or its rate does not pay for them.
   */
  private static void chart(Trial trial) throws Exception {
    BenchmarkOptions options = trial.options();
    List<Side> sides = new ArrayList<>();
    sides.add(new Build(Trial.checkout()).side("log3", "log"));
    sides.add(side("jraft", "jraft"));
    if (options.roundTripMillis == 0) { // a distance would delay neither of these
      sides.add(side("aeron", "aeron", AeronCallers.JVM_OPTIONS));
      // etcd syncs without the C library, so a slow disk would not reach it.
      if (System.getenv("LD_PRELOAD") == null) {
        sides.add(side("etcd", "etcd"));
      }
    }
    double warmUp = 2 * options.warmUpSeconds;
    double turn = 3 * options.seconds;
    new Turns(List.of(64, 1000), options.records, 1, CHART_BLOCKS, turn, warmUp, 8 * warmUp)
        .run(trial, sides);
  }

  private static void serveJraft(Trial trial) throws Exception {
    ComparedWork.of(JraftScenario.start(trial, Loopback.freePorts(3), trial.options().records, 0))
        .serve();
  }

  private static Side side(String name, String peer) {
    return side(name, peer, List.of());
  }

  private static Side side(String name, String peer, List<String> jvmOptions) {
    String classPath = System.getProperty("java.class.path");
    return new Side(
        name,
        Trial.checkout(),
        classPath,
        jvmOptions,
        PeerScenarios.class.getName(),
        "side-" + peer);
  }
}
