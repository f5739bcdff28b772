package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Distance;
import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Trial;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.StorageSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** Where a registry is stored, in a form that can be passed to another process. */
record StoreLocation(String provider, Path directory, Map<String, String> options) {
  static StoreLocation levelDb(Path directory) {
    return new StoreLocation("leveldb", directory, Map.of());
  }

  static StoreLocation log(Path directory) {
    return new StoreLocation("replicated_log", directory, Map.of());
  }

  /** Starts a server for it. */
  static StoreLocation jdbc(Trial trial) throws Exception {
    return new StoreLocation(
        "jdbc", trial.directory(), Map.of("jdbc_url", InstalledPostgres.startServer(trial)));
  }

  /** Starts a server for it. */
  static StoreLocation zooKeeper(Trial trial) throws Exception {
    String url = "zk://" + SingleZooKeeper.startServer(trial) + "/masters";
    return new StoreLocation("zookeeper", trial.directory(), Map.of("zk", url));
  }

  /** Starts a server for it. */
  static StoreLocation mariaDb(Trial trial) throws Exception {
    return new StoreLocation(
        "jdbc", trial.directory(), Map.of("jdbc_url", InstalledMariaDb.startServer(trial)));
  }

  /** The members of one log, one for each port. */
  static List<StoreLocation> members(Trial trial, List<Integer> ports) throws IOException {
    List<Integer> known = Distance.knownPorts(trial, ports);
    StringJoiner all = new StringJoiner(",");
    for (int id = 1; id <= ports.size(); id++) {
      all.add(id + "@" + Loopback.HOST + ":" + known.get(id - 1));
    }
    return IntStream.rangeClosed(1, ports.size())
        .mapToObj(
            id ->
                new StoreLocation(
                    "replicated_log",
                    trial.directory().resolve("member-" + id),
                    Map.of(
                        "log_replica_id",
                        Integer.toString(id),
                        "log_members",
                        all.toString(),
                        "log_listen",
                        Loopback.HOST + ":" + ports.get(id - 1))))
        .toList();
  }

  static StoreLocation parse(String[] arguments) {
    Map<String, String> options = new HashMap<>();
    for (int i = 2; i < arguments.length; i += 2) {
      options.put(arguments[i], arguments[i + 1]);
    }
    return new StoreLocation(arguments[0], Path.of(arguments[1]), options);
  }

  List<String> arguments() {
    List<String> arguments = new ArrayList<>(List.of(provider, directory.toString()));
    options.forEach((name, value) -> Collections.addAll(arguments, name, value));
    return arguments;
  }

  StorageSource source() throws IOException {
    return StorageSource.named(provider, Files.createDirectories(directory), options);
  }

  LeaderElector elector(LeaderListener listener) throws IOException {
    return builder(listener).start();
  }

  LeaderElector elector(LeaderListener listener, String crashDetection) throws IOException {
    return builder(listener).crashDetection(crashDetection).start();
  }

  /** An elector keeps a witness, so each process has a directory. */
  ElectorBuilder builder(LeaderListener listener) throws IOException {
    StorageSource source = source();
    return LeaderElector.on(provider, Files.createTempDirectory(directory, "master"), source)
        .types(Worker.TYPE)
        .listener(listener);
  }
}
