package io.registrar.benchmark.scenario;

import static java.util.Collections.nCopies;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Scenario;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The entry point of a scenario's process. The names are those used in {@code table.md}. */
public final class Scenarios {
  /** The scenario that switches the delay of syncs on and off. */
  public static final String ONE_SLOW_DISK = "one-slow-disk";

  public static final Map<String, Scenario> BY_NAME =
      Map.ofEntries(
          Map.entry(
              "start-leveldb",
              trial -> StartScenario.run(trial, StoreLocation.levelDb(trial.directory()))),
          Map.entry(
              "start-log", trial -> StartScenario.run(trial, StoreLocation.log(trial.directory()))),
          Map.entry("start-jdbc", trial -> StartScenario.run(trial, StoreLocation.jdbc(trial))),
          Map.entry(
              "start-zookeeper", trial -> StartScenario.run(trial, StoreLocation.zooKeeper(trial))),
          Map.entry("large-leveldb", trial -> SizeScenario.run(trial, StoreLocation::levelDb)),
          Map.entry("large-log", trial -> SizeScenario.run(trial, StoreLocation::log)),
          Map.entry(
              "large-log-tuned",
              trial ->
                  SizeScenario.run(
                      trial,
                      StoreLocation::log,
                      "-XX:+UseParallelGC",
                      "-XX:+UseTransparentHugePages")),
          Map.entry("log1", trial -> LogScenarios.callers(trial, 1)),
          Map.entry("log3", trial -> LogScenarios.callers(trial, 3)),
          Map.entry("paced-log3", LogScenarios::paced),
          Map.entry(ONE_SLOW_DISK, LogScenarios::oneSlowDisk),
          Map.entry(
              "use-leveldb",
              trial -> UseScenario.run(trial, StoreLocation.levelDb(trial.directory()))),
          Map.entry("use-jdbc", trial -> UseScenario.run(trial, StoreLocation.jdbc(trial))),
          Map.entry(
              "use-zookeeper", trial -> UseScenario.run(trial, StoreLocation.zooKeeper(trial))),
          Map.entry("written-small", trial -> LogScenarios.bytesWritten(trial, 2000)),
          Map.entry(
              "written-full", trial -> LogScenarios.bytesWritten(trial, trial.options().records)),
          Map.entry("disk", LogScenarios::diskUse),
          Map.entry(
              "standby-log",
              trial ->
                  StandbyScenario.run(trial, StoreLocation.members(trial, Loopback.freePorts(3)))),
          Map.entry(
              "standby-jdbc",
              trial -> StandbyScenario.run(trial, nCopies(2, StoreLocation.jdbc(trial)))),
          Map.entry(
              "standby-zookeeper",
              trial -> StandbyScenario.run(trial, nCopies(2, StoreLocation.zooKeeper(trial)))),
          Map.entry(
              "start-mariadb", trial -> StartScenario.run(trial, StoreLocation.mariaDb(trial))),
          Map.entry(
              "standby-mariadb",
              trial -> StandbyScenario.run(trial, nCopies(2, StoreLocation.mariaDb(trial)))),
          Map.entry(
              "crash-jdbc", trial -> StandbyScenario.crashes(trial, StoreLocation.jdbc(trial))),
          Map.entry(
              "crash-mariadb",
              trial -> StandbyScenario.crashes(trial, StoreLocation.mariaDb(trial))),
          Map.entry(
              "crash-zookeeper",
              trial -> StandbyScenario.crashes(trial, StoreLocation.zooKeeper(trial))),
          Map.entry(
              "current-log",
              trial ->
                  CurrentReadScenario.run(
                      trial, StoreLocation.members(trial, Loopback.freePorts(3)))),
          Map.entry(
              "current-mariadb",
              trial -> CurrentReadScenario.run(trial, nCopies(2, StoreLocation.mariaDb(trial)))),
          Map.entry(
              "idle-leveldb",
              trial ->
                  StandbyScenario.idle(trial, List.of(StoreLocation.levelDb(trial.directory())))),
          Map.entry(
              "idle-log1",
              trial -> StandbyScenario.idle(trial, List.of(StoreLocation.log(trial.directory())))),
          Map.entry(
              "idle-log",
              trial ->
                  StandbyScenario.idle(trial, StoreLocation.members(trial, Loopback.freePorts(3)))),
          Map.entry(
              "idle-jdbc",
              trial -> StandbyScenario.idle(trial, nCopies(3, StoreLocation.jdbc(trial)))),
          Map.entry(
              "idle-mariadb",
              trial -> StandbyScenario.idle(trial, nCopies(3, StoreLocation.mariaDb(trial)))),
          Map.entry(
              "idle-zookeeper",
              trial -> StandbyScenario.idle(trial, nCopies(3, StoreLocation.zooKeeper(trial)))),
          Map.entry("expiry-log", ExpiryScenario::run),
          Map.entry("mariadb", MariaDbScenario::run),
          Map.entry("socket", SocketScenario::run),
          Map.entry("masters", HttpScenario::run));

  private Scenarios() {}

  public static void main(String[] arguments) throws IOException {
    Trial.runAndExit(BY_NAME, arguments);
  }
}
