package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.zookeeper.internal.client.ConnectionSettings;
import io.registrar.zookeeper.internal.client.CuratorClient;
import io.registrar.zookeeper.internal.client.EnsembleVerdict;
import io.registrar.zookeeper.internal.client.ServerQuestions;
import io.registrar.zookeeper.internal.client.SingleServerClients;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listed servers that are no ensemble, and healthy ones that could be taken for such. */
@Tag("slow")
class StandaloneServersTest {
  private static final Map<String, String> CLOSED = Map.of("zk_access", "closed");

  @TempDir private Path directory;

  @Test
  void twoStandaloneServersAreBothRefusedAlsoWithClosedNodes() throws Exception {
    try (EmbeddedServer one = server("one");
        EmbeddedServer two = server("two")) {
      String url = url("ann:secret@" + one.connectString(), two.connectString());

      assertThatThrownBy(() -> Registries.open(url, CLOSED).close())
          .isInstanceOf(UnavailableException.class)
          .hasMessageContainingAll(
              one.connectString() + " runs standalone", two.connectString() + " runs standalone");
    }
  }

  @Test
  void aLeaderStopsOnceASilentServerTurnsOutToBeAnother() throws Exception {
    int late = FreePorts.next();
    try (EmbeddedServer one = server("one");
        Storage storage = Registries.open(url(one.connectString(), "127.0.0.1:" + late))) {
      Leadership lead = lead(storage);
      StorageSession session = Registries.lead(storage);
      assertThat(storage.warnings()).isEmpty();

      try (EmbeddedServer two = EmbeddedServer.start(directory.resolve("two"), late)) {
        assertThat(lead.awaitEnd(TIMEOUT)).isTrue();
        assertThat(storage.warnings())
            .anyMatch(it -> it.contains(two.connectString() + " (standalone)"));
      }
      assertThatThrownBy(() -> session.commit(Registries.put("a", "1"), Duration.ofSeconds(1)))
          .isInstanceOf(StorageException.class);
      try (Storage alone = Registries.open(url(one.connectString()))) {
        assertThat(Registries.read(alone)).isEmpty();
      }
    }
  }

  @Test
  void aFormerMemberIsUsedOnlyIfItIsListedAlone() throws Exception {
    ZooKeeperServer former = new ZooKeeperServer(directory.toFile(), directory.toFile(), 500);
    ServerCnxnFactory port =
        ServerCnxnFactory.createFactory(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    port.startup(former);
    try (TcpProxy alias = TcpProxy.to(port.getLocalAddress())) {
      byte[] list = "server.1=a:1:2\nserver.2=b:1:2\nversion=0".getBytes(UTF_8);
      former.getZKDatabase().getDataTree().setData(ZooDefs.CONFIG_NODE, list, -1, 0, 0);

      assertThatThrownBy(
              () -> Registries.open(url("127.0.0.1:" + port.getLocalPort(), name(alias))).close())
          .hasMessageContaining("still has an ensemble's list");
      try (Storage storage = Registries.open(url(name(alias)))) {
        lead(storage);
        assertThat(checkNodes(storage)).isZero();
      }
    } finally {
      port.shutdown();
    }
  }

  @Test
  void twoNamesForOneServerAndAHungOneAreAccepted() throws Exception {
    try (EmbeddedServer one = server("one");
        TcpProxy alias = TcpProxy.to(one.address());
        ServerSocket hung = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Storage storage =
            Registries.open(
                url(
                    "ann:secret@" + one.connectString(),
                    name(alias),
                    "127.0.0.1:" + hung.getLocalPort()),
                CLOSED)) {
      lead(storage);
      Registries.commit(Registries.lead(storage), "a", "1");

      assertThat(storage.warnings()).isEmpty();
      assertThat(checkNodes(storage)).isOne();
      assertThat(Registries.read(storage)).isEqualTo(Map.of("a", "1"));
    }
  }

  @Test
  void aServerThatIsSlowerThanTheClientsRequestTimeoutIsAccepted() throws Exception {
    Path config = Files.writeString(directory.resolve("client"), "zookeeper.request.timeout=20");
    try (EmbeddedServer one = server("one");
        TcpProxy first = TcpProxy.to(one.address());
        TcpProxy second = TcpProxy.to(one.address())) {
      Registries.open(url(one.connectString())).close();
      first.delay(Direction.TO_CLIENT, Duration.ofMillis(100));
      second.delay(Direction.TO_CLIENT, Duration.ofMillis(100));

      try (Storage storage =
          Registries.open(
              url(name(first), name(second)), Map.of("zk_client_config", config.toString()))) {
        lead(storage);
        Registries.commit(Registries.lead(storage), "a", "1");

        assertThat(Registries.read(storage)).isEqualTo(Map.of("a", "1"));
        assertThat(storage.warnings()).isEmpty();
      }
    }
  }

  @Test
  void aSlowServerHasTheSessionTimeoutToShowANode() throws Exception {
    try (EmbeddedServer one = EmbeddedServer.start(directory, 0, Duration.ofMinutes(1));
        TcpProxy slow = TcpProxy.to(one.address());
        Storage storage =
            Registries.open(url(one.connectString()), Map.of("zk_session_timeout", "60secs"))) {
      ConnectionSettings connection = ((ZooKeeperStorage) storage).ensemble().connection();
      ServerQuestions questions =
          new ServerQuestions(connection, CuratorClient.clientConfig(connection, 0));
      // The new session and the question take one such answer each.
      slow.delay(Direction.TO_CLIENT, ServerQuestions.TIMEOUT.multipliedBy(3).dividedBy(5));

      assertThat(questions.find(new SingleServerClients(slow.address()), "/m"))
          .isEqualTo(EnsembleVerdict.Node.PRESENT);
    }
  }

  @Test
  void aLoginThatMayOnlyReadIsNotChecked() throws Exception {
    try (EmbeddedServer one = server("one");
        EmbeddedServer two = server("two")) {
      Registries.open(url("ann:secret@" + one.connectString()), Map.of("zk_access", "readable"))
          .close();
      Registries.open(url("ann:secret@" + two.connectString()), Map.of("zk_access", "readable"))
          .close();

      try (Storage reader = Registries.open(url(one.connectString(), two.connectString()))) {
        assertThat(Registries.read(reader)).isEmpty();
        assertThat(reader.warnings()).isEmpty();
      }
    }
  }

  @Test
  void aMasterGoesFromAStandaloneServerToTheEnsembleAndStaysThere() throws Exception {
    try (Quorum quorum = Quorum.start();
        EmbeddedServer lone = server("lone");
        TcpProxy member = TcpProxy.to(address(quorum.address(0)))) {
      Registries.open(url(quorum.addresses())).close();
      member.partition();
      try (Storage storage = Registries.open(url(lone.connectString(), name(member)))) {
        member.heal();
        Deadline.after(TIMEOUT).await("it has left", () -> !storage.warnings().isEmpty());
        lead(storage);
        Registries.commit(Registries.lead(storage), "a", "1");

        assertThat(storage.warnings()).singleElement().asString().contains("standalone");
      }
      int dead = quorum.follower();
      quorum.kill(dead);
      try (Storage storage = Registries.open(url(quorum.addresses()))) {
        lead(storage);
        assertThat(Registries.read(storage)).isEqualTo(Map.of("a", "1"));
        assertThat(storage.warnings()).isEmpty();
      }
    }
  }

  private EmbeddedServer server(String name) throws Exception {
    return EmbeddedServer.start(directory.resolve(name));
  }

  private static Leadership lead(Storage storage) throws Exception {
    return storage.election().campaign(new Candidate("ann", "here"), TIMEOUT).orElseThrow();
  }

  private static int checkNodes(Storage storage) throws Exception {
    return ((ZooKeeperStorage) storage)
        .ensemble()
        .handle()
        .orElseThrow()
        .getEphemerals("/m/registry/fence")
        .size();
  }

  private static InetSocketAddress address(String server) {
    int port = Integer.parseInt(server.substring(server.indexOf(':') + 1));
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static String name(TcpProxy proxy) {
    return "127.0.0.1:" + proxy.address().getPort();
  }

  private static String url(String... servers) {
    return "zk://" + String.join(",", servers) + "/m";
  }
}
