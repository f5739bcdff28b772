package io.registrar.zookeeper;

import static io.registrar.zookeeper.Registries.TIMEOUT;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import io.registrar.zookeeper.internal.client.SingleServerClients;
import io.registrar.zookeeper.internal.client.ZooKeeperUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What was found at an address lasts as long as a listed name has that address. */
@Tag("slow")
class MovedServerTest {
  @Test
  void theWarningEndsWhenTheNameHasAnotherAddress(@TempDir Path directory) throws Exception {
    List<String> options = List.of("-Djdk.net.hosts.file=" + directory.resolve("hosts"));
    try (Quorum quorum = Quorum.start();
        EmbeddedServer lone = EmbeddedServer.start(directory.resolve("lone"));
        ChildJvm master =
            ChildJvm.start(
                Master.class,
                TIMEOUT.multipliedBy(4),
                options,
                List.of(
                    quorum.address(quorum.leader()), Integer.toString(lone.address().getPort())))) {
      assertThat(master.awaitExit()).as(master.errorText()).isZero();
    }
  }

  /** Only a new JVM can have a hosts file of its own. */
  public static final class Master {
    public static void main(String[] given) throws Exception {
      Security.setProperty("networkaddress.cache.ttl", "0");
      Security.setProperty("networkaddress.cache.negative.ttl", "0");
      String url = "zk://" + given[0] + ",lone.test:" + given[1] + "/m";
      name();
      try (Storage storage = Registries.open(url)) {
        name("127.0.0.1");
        Deadline.after(TIMEOUT).await("a warning", () -> !storage.warnings().isEmpty());
        name("127.0.0.2");
        Deadline.after(TIMEOUT).await("no warning", () -> storage.warnings().isEmpty());

        ZooKeeperUrl listing = ((ZooKeeperStorage) storage).ensemble().connection().address();
        name("127.0.0.1", "::1");
        List<InetSocketAddress> both =
            List.of(InetAddress.getAllByName("lone.test")).stream()
                .map(address -> new InetSocketAddress(address, Integer.parseInt(given[1])))
                .toList();
        assertThat(both).hasSize(2).allMatch(it -> SingleServerClients.isListed(it, listing));
        name();
        assertThat(both).allMatch(it -> SingleServerClients.isListed(it, listing));
      }
    }

    private static void name(String... addresses) throws IOException {
      Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
      StringBuilder lines = new StringBuilder("127.0.0.1 localhost\n");
      for (String address : addresses) {
        lines.append(address).append(" lone.test\n");
      }
      Files.move(Files.writeString(hosts.resolveSibling("next"), lines), hosts, ATOMIC_MOVE);
    }
  }
}
