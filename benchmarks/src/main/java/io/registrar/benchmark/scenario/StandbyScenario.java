package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.ProcFiles;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** How soon a standby's listener sees a change, and how soon a standby takes over. */
final class StandbyScenario {
  private static final int SINGLE_CHANGES = 21;
  private static final int RATE = 2000;
  private static final long POLL_MILLIS = 20;

  private final Trial trial;
  private final List<StoreLocation> locations;
  private final String crashDetection;
  private final List<Subprocess> masters = new ArrayList<>();

  private StandbyScenario(Trial trial, List<StoreLocation> locations, String crashDetection)
      throws IOException {
    this.trial = trial;
    this.locations = locations;
    this.crashDetection = crashDetection;
    for (StoreLocation location : locations) {
      masters.add(start(location));
    }
  }

  /** Starts a {@link WatchingMaster} for each location. */
  static void run(Trial trial, List<StoreLocation> locations) throws Exception {
    StandbyScenario scenario = new StandbyScenario(trial, locations, "");
    scenario.measureLag();
    scenario.measureTakeover("takeover", ProcessHandle::destroy);
    scenario.measureTakeover("failover", ProcessHandle::destroyForcibly);
  }

  /** A clean stop without crash detection; then, on the same records, a stop and a kill with it. */
  static void crashes(Trial trial, StoreLocation location) throws Exception {
    List<StoreLocation> two = List.of(location, location);
    StandbyScenario without = new StandbyScenario(trial, two, "");
    without.masters.get(without.awaitLeader(-1)).ask("fill");
    without.measureTakeover("takeover", ProcessHandle::destroy);
    for (Subprocess master : without.masters) {
      master.process().destroy();
      master.process().waitFor();
    }
    StandbyScenario with = new StandbyScenario(trial, two, Loopback.HOST + ":0");
    with.measureTakeover("stop", ProcessHandle::destroy);
    with.measureTakeover("failover", ProcessHandle::destroyForcibly);
  }

  /** The share of a processor that each master takes while nobody calls it. */
  static void idle(Trial trial, List<StoreLocation> locations) throws Exception {
    StandbyScenario scenario = new StandbyScenario(trial, locations, "");
    scenario.change(scenario.awaitLeader(-1), RATE, 1);
    // So little work takes long to compile, and to add up to many of the kernel's clock ticks.
    TimeUnit.MILLISECONDS.sleep((long) (trial.options().warmUpSeconds * 5_000));
    long began = System.nanoTime();
    long before = scenario.processorNanos();
    TimeUnit.MILLISECONDS.sleep((long) (trial.options().seconds * 5_000));
    double used = scenario.processorNanos() - before;
    trial.report("percent", 100 * used / (System.nanoTime() - began) / locations.size());
  }

  private long processorNanos() {
    return masters.stream()
        .mapToLong(master -> master.process().info().totalCpuDuration().orElseThrow().toNanos())
        .sum();
  }

  private void measureLag() throws Exception {
    int leader = awaitLeader(-1);
    Subprocess standby = masters.get((leader + 1) % masters.size());
    masters.get(leader).ask("fill");
    change(leader, RATE, (int) (RATE * trial.options().warmUpSeconds));
    standby.ask("lag 0.5");
    change(leader, RATE, (int) (RATE * trial.options().seconds));
    trial.report("lag99", standby.ask("lag 0.99"));
    // The median, because a snapshot of the log that the load has made due may still be under way.
    Measurements read = new Measurements();
    for (int i = 0; i < SINGLE_CHANGES; i++) {
      long before = ProcFiles.io(standby.process(), "rchar");
      change(leader, 3, 1);
      read.add((ProcFiles.io(standby.process(), "rchar") - before) / 1e3);
    }
    trial.report("read", read.median());
    trial.report("lag", standby.ask("lag 0.5"));
  }

  private void measureTakeover(String figure, Consumer<ProcessHandle> signal) throws Exception {
    Measurements takeovers = new Measurements();
    for (int round = 0; round < trial.options().starts; round++) {
      int leader = awaitLeader(-1);
      change(leader, RATE, RATE);
      long signalled = System.nanoTime();
      signal.accept(masters.get(leader).process().toHandle());
      takeovers.add((masters.get(awaitLeader(leader)).ask("led") - signalled) / 1e9);
      masters.get(leader).process().waitFor();
      masters.set(leader, start(locations.get(leader)));
    }
    trial.report(figure, takeovers.median());
  }

  /** Has the leader make changes, and waits until every listener has seen them. */
  private void change(int leader, int rate, int count) throws IOException {
    long version = (long) masters.get(leader).ask("change " + rate + " " + count);
    for (Subprocess master : masters) {
      master.ask("await " + version);
    }
  }

  private int awaitLeader(int except) throws IOException, InterruptedException {
    while (true) { // the scenario's own timeout bounds this
      for (int i = 0; i < masters.size(); i++) {
        if (i != except && masters.get(i).ask("led") != 0) {
          return i;
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private Subprocess start(StoreLocation location) throws IOException {
    return Subprocess.java(
        List.of("-Drecords=" + trial.options().records, "-DcrashDetection=" + crashDetection),
        WatchingMaster.class,
        location.arguments());
  }
}
