package io.registrar.zookeeper;

import io.registrar.fixture.junit.KitInParts;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.fixture.zookeeper.StandaloneServer;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** ZooKeeper keeps the storage contract, on one server. */
@KitInParts
class ZooKeeperTckTest extends StorageTck {
  private static final AtomicInteger TESTS = new AtomicInteger();
  @AutoClose private static StandaloneServer server;

  @BeforeAll
  static void start() throws Exception {
    server = StandaloneServer.start();
  }

  @Override
  protected StorageTarget target(Path directory) {
    return target(server, directory);
  }

  private static StorageTarget target(StandaloneServer server, Path directory) {
    return StorageTarget.of(ZooKeeperStorageProvider.class, directory)
        .with("zk", "zk://" + server.connectString() + "/tck/" + TESTS.incrementAndGet());
  }

  @Override
  protected Faults faults() {
    // Each test of replicas starts three more servers, which takes too long for the slow tests.
    return (ThisRun.isLong() ? Faults.none().withReplicas(StallableQuorum::new) : Faults.none())
        .withConnection(
            server.address(),
            (target, proxy) ->
                target.with(
                    "zk",
                    target
                        .options()
                        .get("zk")
                        .replaceFirst("//[^/]*", "//127.0.0.1:" + proxy.getPort())))
        .withRestart(() -> new OwnServer(StandaloneServer.start()))
        // The server would drop the connection on a batch that the storage's limits allow.
        .withUnsafeTargets(
            (directory, check) -> {
              try (StandaloneServer small = StandaloneServer.start("-Djute.maxbuffer=100000")) {
                check.accept(target(small, directory));
              }
            })
        .withErrorReply(ZooKeeperTckTest::timedOut)
        .withForeignFormat(
            target -> {
              String path = target.options().get("zk").replaceFirst("zk://[^/]*", "") + "/registry";
              try (CuratorFramework client =
                  CuratorFrameworkFactory.newClient(
                      server.connectString(), new RetryOneTime(100))) {
                client.start();
                client
                    .create()
                    .creatingParentsIfNeeded()
                    .forPath(path, "of others".getBytes(StandardCharsets.UTF_8));
              }
            });
  }

  /** A reply that says "operation timeout"; a handshake or a ping has no number to answer to. */
  private static byte[] timedOut(byte[] request) {
    int number = request.length < 8 ? 0 : ByteBuffer.wrap(request).getInt(4);
    int code = KeeperException.Code.OPERATIONTIMEOUT.intValue();
    return number <= 0
        ? new byte[0]
        : ByteBuffer.allocate(20).putInt(16).putInt(number).putLong(0).putInt(code).array();
  }

  private record OwnServer(StandaloneServer server) implements Faults.RestartableEngine {
    @Override
    public StorageTarget target(Path directory) {
      return ZooKeeperTckTest.target(server, directory);
    }

    @Override
    public InetSocketAddress address() {
      return server.address();
    }

    @Override
    public void restart() throws IOException, InterruptedException {
      server.restart();
    }

    @Override
    public void close() throws IOException {
      server.close();
    }
  }
}
