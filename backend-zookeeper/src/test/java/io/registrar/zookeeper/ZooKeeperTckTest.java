package io.registrar.zookeeper;

import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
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
class ZooKeeperTckTest extends StorageTck {
  private static final AtomicInteger TESTS = new AtomicInteger();
  @AutoClose private static StandaloneServer server;

  @BeforeAll
  static void start() throws Exception {
    server = StandaloneServer.start();
  }

  @Override
  protected StorageTarget target(Path directory) {
    return StorageTarget.of(ZooKeeperStorageProvider.class, directory)
        .with("zk", "zk://" + server.connectString() + "/tck/" + TESTS.incrementAndGet());
  }

  @Override
  protected Faults faults() {
    int port = URI.create("zk://" + server.connectString()).getPort();
    return Faults.none()
        .withConnection(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
            (target, proxy) ->
                target.with(
                    "zk",
                    target
                        .options()
                        .get("zk")
                        .replace(server.connectString(), "127.0.0.1:" + proxy.getPort())))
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
}
