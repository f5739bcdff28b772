package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Storage;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.ConnectionProbe;
import io.registrar.zookeeper.internal.client.ConnectionSettings;
import io.registrar.zookeeper.internal.client.CuratorClient;
import io.registrar.zookeeper.internal.client.ServerMode;
import io.registrar.zookeeper.internal.client.ServerQuestions;
import io.registrar.zookeeper.internal.client.SingleServerClients;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** ZooKeeper's client passes a SOCKS proxy by, so our own sockets must too. This one is dead. */
@Isolated
class SocksProxyTest {
  private final ProxySelector usual = ProxySelector.getDefault();
  private EmbeddedServer server;
  private ConnectionSettings connection;

  @BeforeEach
  void connectBesideAProxy(@TempDir Path directory) throws Exception {
    InetSocketAddress dead =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.next());
    ProxySelector.setDefault(
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI uri) {
            return List.of(new Proxy(Proxy.Type.SOCKS, dead));
          }

          @Override
          public void connectFailed(URI uri, SocketAddress proxy, IOException e) {}
        });
    server = EmbeddedServer.start(directory);
    try (Storage storage = Registries.open("zk://" + server.connectString() + "/m")) {
      connection = ((ZooKeeperStorage) storage).ensemble().connection();
    }
  }

  @AfterEach
  void restore() {
    ProxySelector.setDefault(usual);
    server.close();
  }

  @Test
  void theCheckReachesTheServer() {
    ServerQuestions questions =
        new ServerQuestions(connection, CuratorClient.clientConfig(connection, 0));

    assertThat(questions.mode(server.address(), Deadline.after(TIMEOUT)))
        .isEqualTo(ServerMode.STANDALONE);
  }

  @Test
  void theProbeOfBuffersReachesTheServer() throws Exception {
    new SingleServerClients(server.address()).requireListening(Deadline.after(TIMEOUT));
  }

  @Test
  void theProbeOfAnOutageReachesTheServer() {
    ConnectionProbe probe = new ConnectionProbe(connection.address());
    io.registrar.tck.fault.Deadline.after(TIMEOUT).await("a cause", () -> !probe.cause().isEmpty());

    assertThat(probe.cause()).contains("accepts connections");
  }
}
