package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.server.ZooKeeperServerMain;

/** One ZooKeeper server for a scenario. */
final class SingleZooKeeper {
  private SingleZooKeeper() {}

  /** Starts a server with fresh data and default settings; returns its address. */
  static String startServer(Trial trial) throws Exception {
    List<Integer> ports = Loopback.freePorts(1);
    Path configuration =
        Files.write(
            trial.directory().resolve("zoo.cfg"),
            List.of(
                "dataDir=" + trial.directory().resolve("server"),
                "clientPortAddress=" + Loopback.HOST,
                "clientPort=" + ports.get(0),
                "admin.enableServer=false"));
    Subprocess.java(ZooKeeperServerMain.class, List.of(configuration.toString()));
    return Loopback.HOST + ":" + Loopback.awaitListening(ports);
  }
}
