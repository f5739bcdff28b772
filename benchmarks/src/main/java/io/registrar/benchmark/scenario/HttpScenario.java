package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.HttpLoad;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcessorUse;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.benchmark.turns.ComparedWork;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Three reference masters, started by {@code bin/reference-master}, and their agents. */
final class HttpScenario {
  private final Trial trial;
  private final SampleAgents agents;
  private final AtomicLong next = new AtomicLong();

  HttpScenario(Trial trial) {
    this.trial = trial;
    this.agents = new SampleAgents(trial.options().records);
  }

  static void run(Trial trial) throws Exception {
    Map<Integer, Process> masters = startMasters(trial);
    int port = awaitLeader(masters.keySet());
    Process leader = Objects.requireNonNull(masters.remove(port));
    HttpScenario scenario = new HttpScenario(trial);
    scenario.registerAll(port);
    scenario.reportRates(port, 4 * trial.options().warmUpSeconds);
    scenario.failOver(leader, masters.keySet());
  }

  /** The agents of three masters. They keep their connections while their number stays the same. */
  static ComparedWork workload(Trial trial) throws Exception {
    int port = awaitLeader(startMasters(trial).keySet());
    HttpScenario scenario = new HttpScenario(trial);
    scenario.registerAll(port);
    return new ComparedWork() {
      private HttpLoad load = new HttpLoad(port, 0, scenario.agents, scenario.next);

      @Override
      public long write(int callers, double seconds) throws IOException {
        if (load.connections() != callers) {
          load.close();
          load = new HttpLoad(port, callers, scenario.agents, scenario.next);
        }
        return load.sendFor(seconds);
      }
    };
  }

  /** Returns the masters by their ports. */
  private static Map<Integer, Process> startMasters(Trial trial) throws IOException {
    List<Integer> ports = Loopback.freePorts(6);
    Map<Integer, Process> masters = new HashMap<>();
    for (StoreLocation member : StoreLocation.members(trial, ports.subList(3, 6))) {
      int port = ports.get(masters.size());
      List<String> command =
          new ArrayList<>(
              List.of(
                  Trial.checkout().resolve("bin/reference-master").toString(),
                  "--ip=" + Loopback.HOST,
                  "--port=" + port,
                  "--work_dir=" + member.directory()));
      member.options().forEach((name, value) -> command.add("--" + name + "=" + value));
      masters.put(port, Subprocess.server(command));
    }
    return masters;
  }

  /** Has every agent register once. */
  void registerAll(int port) throws IOException {
    try (HttpLoad load = new HttpLoad(port, Math.min(1000, agents.count()), agents, next)) {
      load.send(agents.count());
    }
  }

  /** Reports requests a second, and the share of the processors in use. */
  void reportRates(int port, double warmUpSeconds) throws IOException {
    double seconds = trial.options().seconds;
    for (int connections : List.of(64, 1000)) {
      try (HttpLoad load = new HttpLoad(port, connections, agents, next)) {
        load.sendFor(connections == 64 ? warmUpSeconds : seconds / 4);
        ProcessorUse use = ProcessorUse.now();
        long start = System.nanoTime();
        long requests = load.sendFor(seconds);
        trial.report("rate" + connections, requests / Measurements.secondsSince(start));
        trial.report("busy" + connections, use.shareSince());
      }
    }
  }

  private void failOver(Process leader, Set<Integer> standbys) throws Exception {
    // Each agent repeats its last registration, as after a real failover.
    next.addAndGet(-agents.count());
    ProcessorUse use = ProcessorUse.now();
    long start = System.nanoTime();
    leader.destroyForcibly();
    int port = awaitLeader(standbys);
    trial.report("elected", Measurements.secondsSince(start));
    registerAll(port);
    trial.report("back", Measurements.secondsSince(start));
    trial.report("busy", use.shareSince());
  }

  private static int awaitLeader(Set<Integer> ports) throws Exception {
    return Loopback.awaitAny(
        List.copyOf(ports),
        port ->
            URI.create("http://" + Loopback.HOST + ":" + port + "/health/ready")
                .toURL()
                .openStream()
                .close());
  }
}
