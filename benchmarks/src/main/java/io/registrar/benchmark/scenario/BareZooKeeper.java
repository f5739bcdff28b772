package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.ZooKeeperServerMain;

/**
 * A fresh process reads the records from one ZooKeeper server in batches, without decoding them.
 */
final class BareZooKeeper {
  private static final int BATCH = 1000;
  private static final int SESSION_MILLIS = 30_000;
  private static final String PARENT = "/agents";

  private BareZooKeeper() {}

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

  static void run(Trial trial) throws Exception {
    SampleAgents agents = new SampleAgents(trial.options().records);
    String address = startServer(trial);
    try (ZooKeeper client = connect(address)) {
      client.multi(List.of(create(PARENT, new byte[0])));
      for (int from = 0; from < agents.count(); from += BATCH) {
        client.multi(
            IntStream.range(from, Math.min(from + BATCH, agents.count()))
                .mapToObj(i -> create(PARENT + "/" + agents.id(i), agents.value(i)))
                .toList());
      }
    }
    StartScenario.report(trial, BareZooKeeper.class, List.of(address));
  }

  public static void main(String[] arguments) throws Exception {
    // The list of all names exceeds the client's default limit of 1 MiB.
    System.setProperty("jute.maxbuffer", Integer.toString(64 << 20));
    List<OpResult> records = new ArrayList<>();
    try (ZooKeeper client = connect(arguments[0])) {
      List<Op> reads =
          client.getChildren(PARENT, false).stream()
              .map(id -> Op.getData(PARENT + "/" + id))
              .toList();
      for (int from = 0; from < reads.size(); from += BATCH) {
        records.addAll(client.multi(reads.subList(from, Math.min(from + BATCH, reads.size()))));
      }
      StartScenario.finish(records, read -> ((OpResult.GetDataResult) read).getData());
    }
  }

  private static ZooKeeper connect(String address) throws IOException, InterruptedException {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper(address, SESSION_MILLIS, event -> connected.countDown());
    connected.await();
    return client;
  }

  private static Op create(String path, byte[] value) {
    return Op.create(
        path,
        value,
        List.of(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone"))),
        CreateMode.PERSISTENT);
  }
}
