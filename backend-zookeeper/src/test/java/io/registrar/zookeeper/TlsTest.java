package io.registrar.zookeeper;

import static io.registrar.fixture.tls.CertificateAuthority.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.tls.CertificateAuthority;
import io.registrar.fixture.zookeeper.ServerProcess;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import io.registrar.zookeeper.internal.client.ConnectionSettings;
import io.registrar.zookeeper.internal.client.CuratorClient;
import io.registrar.zookeeper.internal.client.EnsembleVerdict;
import io.registrar.zookeeper.internal.client.ServerMode;
import io.registrar.zookeeper.internal.client.ServerQuestions;
import io.registrar.zookeeper.internal.client.SingleServerClients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS by ZooKeeper's own client settings, against a server that speaks nothing else. */
@Tag("slow")
class TlsTest {
  private static @TempDir Path directory;
  @AutoClose private static ChildJvm server;
  private static String address;
  private static CertificateAuthority ours;

  @BeforeAll
  static void start() throws Exception {
    int port = FreePorts.next();
    address = "zk://127.0.0.1:" + port + "/tls";
    ours = new CertificateAuthority(directory.resolve("ours"));
    Path configuration = directory.resolve("server.cfg");
    Files.writeString(
        configuration,
        String.format(
            Locale.ROOT,
            """
        dataDir=%s
        secureClientPort=%d
        secureClientPortAddress=127.0.0.1
        serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
        ssl.keyStore.location=%s
        ssl.keyStore.password=%s
        ssl.clientAuth=none
        admin.enableServer=false
        """,
            Files.createDirectory(directory.resolve("data")),
            port,
            ours.keyStore("server", "127.0.0.1", "localhost"),
            PASSWORD));
    server = ChildJvm.start(ServerProcess.class, Duration.ofMinutes(10), configuration.toString());
    // The server may still be starting: opening waits for it.
    open(clientTrusting(ours), Deadline.scaled(Duration.ofMinutes(2))).close();
  }

  @Test
  void recordsAreKeptOverTls() throws Exception {
    try (Storage storage = Registries.open(address, clientTrusting(ours))) {
      Registries.commit(Registries.lead(storage), "a", "1");

      assertThat(Registries.read(storage)).isEqualTo(Map.of("a", "1"));
    }
  }

  @Test
  void aStandaloneServerIsRecognizedOverTls() throws Exception {
    String twoNames = address.replaceFirst("127.0.0.1(:\\d+)", "$0,localhost$1");
    try (Storage storage = Registries.open(twoNames, clientTrusting(ours))) {
      ConnectionSettings connection = ((ZooKeeperStorage) storage).ensemble().connection();
      ServerQuestions questions =
          new ServerQuestions(connection, CuratorClient.clientConfig(connection, 0));
      SingleServerClients server = SingleServerClients.listedIn(connection.address()).get(0);

      assertThat(
              questions.mode(
                  server.address(), io.registrar.spi.support.Deadline.after(Registries.TIMEOUT)))
          .isEqualTo(ServerMode.STANDALONE);
      assertThat(questions.find(server, "/none")).isEqualTo(EnsembleVerdict.Node.ABSENT);
      assertThat(storage.warnings()).isEmpty();
    }
  }

  @Test
  void aServerThatIsNotTrustedIsNotUsed() throws Exception {
    assertRefused(clientTrusting(new CertificateAuthority(directory.resolve("stranger"))));
  }

  @Test
  void aClientWithoutTlsIsNotServed() {
    assertRefused(Map.of());
  }

  private static void assertRefused(Map<String, String> more) {
    assertThatThrownBy(() -> open(more, Deadline.scaled(Duration.ofSeconds(2))))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("could be reached within");
  }

  private static Storage open(Map<String, String> more, Duration timeout) throws StorageException {
    Map<String, String> options = new TreeMap<>(more);
    options.put("zk", address);
    ZooKeeperStorageProvider provider = new ZooKeeperStorageProvider();
    return provider.open(
        StorageSettings.read(provider, RegistryName.DEFAULT, Path.of("."), options), timeout);
  }

  /** A file of client settings whose trust store holds this authority alone. */
  private static Map<String, String> clientTrusting(CertificateAuthority authority)
      throws Exception {
    Path file =
        Files.writeString(
            authority.certificate().resolveSibling("client.cfg"),
            """
            zookeeper.client.secure=true
            zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
            zookeeper.ssl.trustStore.location=%s
            zookeeper.ssl.trustStore.password=%s
            """
                .formatted(authority.trustStore(), PASSWORD));
    return Map.of("zk_client_config", file.toString());
  }
}
