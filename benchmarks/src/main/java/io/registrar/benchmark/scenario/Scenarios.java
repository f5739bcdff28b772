package io.registrar.benchmark.scenario;

import static java.util.Collections.nCopies;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Scenario;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The entry point of a scenario's process. The names are those used in {@code table.md}. */
public final class Scenarios {
  /** The scenario that switches the delay of syncs on and off. */
  public static final String ONE_SLOW_DISK = "one-slow-disk";

  public static final Map<String, Scenario> BY_NAME = byName();

  /** Starts a storage's server, and returns where a registry is in it. */
  private interface StoreServer {
    StoreLocation start(Trial trial) throws Exception;
  }

  private Scenarios() {}

  private static Map<String, Scenario> byName() {
    Map<String, Scenario> all = new HashMap<>();
    addEmbedded(all, "leveldb", StoreLocation::levelDb);
    addEmbedded(all, "log", StoreLocation::log);
    addServer(all, "jdbc", StoreLocation::jdbc);
    addServer(all, "mariadb", StoreLocation::mariaDb);
    addServer(all, "zookeeper", StoreLocation::zooKeeper);
    all.put(
        "large-log-tuned",
        trial ->
            SizeScenario.run(
                trial, StoreLocation::log, "-XX:+UseParallelGC", "-XX:+UseTransparentHugePages"));
    all.put("log1", trial -> LogScenarios.callers(trial, 1));
    all.put("log3", trial -> LogScenarios.callers(trial, 3));
    all.put("electors", trial -> UseScenario.measure(trial, ElectorScenarios.start(trial)));
    all.put("calls-log", CallScenario::run);
    all.put("paced-log3", LogScenarios::paced);
    all.put(ONE_SLOW_DISK, LogScenarios::oneSlowDisk);
    all.put(
        "use-leveldb", trial -> UseScenario.run(trial, StoreLocation.levelDb(trial.directory())));
    all.put("use-jdbc", trial -> UseScenario.run(trial, StoreLocation.jdbc(trial)));
    all.put("use-zookeeper", trial -> UseScenario.run(trial, StoreLocation.zooKeeper(trial)));
    all.put("standby-log", trial -> StandbyScenario.run(trial, threeMembers(trial)));
    all.put("current-log", trial -> CurrentReadScenario.run(trial, threeMembers(trial)));
    all.put(
        "current-mariadb",
        trial -> CurrentReadScenario.run(trial, nCopies(2, StoreLocation.mariaDb(trial))));
    all.put(
        "idle-leveldb",
        trial -> StandbyScenario.idle(trial, List.of(StoreLocation.levelDb(trial.directory()))));
    all.put(
        "idle-log1",
        trial -> StandbyScenario.idle(trial, List.of(StoreLocation.log(trial.directory()))));
    all.put("idle-log", trial -> StandbyScenario.idle(trial, threeMembers(trial)));
    all.put("expiry-log", ExpiryScenario::run);
    all.put("mariadb", trial -> UseScenario.run(trial, StoreLocation.mariaDb(trial)));
    all.put("wide", WideScenario::run);
    all.put("masters", HttpScenario::run);
    return Map.copyOf(all);
  }

  private static void addEmbedded(
      Map<String, Scenario> all, String name, Function<Path, StoreLocation> store) {
    all.put("start-" + name, trial -> StartScenario.run(trial, store.apply(trial.directory())));
    all.put("large-" + name, trial -> SizeScenario.run(trial, store));
  }

  private static void addServer(Map<String, Scenario> all, String name, StoreServer server) {
    all.put("start-" + name, trial -> StartScenario.run(trial, server.start(trial)));
    all.put(
        "standby-" + name, trial -> StandbyScenario.run(trial, nCopies(2, server.start(trial))));
    all.put("crash-" + name, trial -> StandbyScenario.crashes(trial, server.start(trial)));
    all.put("idle-" + name, trial -> StandbyScenario.idle(trial, nCopies(3, server.start(trial))));
  }

  private static List<StoreLocation> threeMembers(Trial trial) throws IOException {
    return StoreLocation.members(trial, Loopback.freePorts(3));
  }

  public static void main(String[] arguments) throws IOException {
    Trial.runAndExit(BY_NAME, arguments);
  }
}
