package io.registrar.zookeeper.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.StorageSource;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.zookeeper.Registries;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Credentials that stop working are an outage, and those that never worked are a mistake. */
@Tag("slow")
class RefusedLoginTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final String RIGHT = "ann:s3cret";
  private static final Candidate OTHER = new Candidate("other", "http://other:5050");

  private final List<Storage> opened = new CopyOnWriteArrayList<>();
  private final AtomicInteger attempts = new AtomicInteger();
  @TempDir Path work;
  @AutoClose private TestingServer server;
  private Path credentials;

  @BeforeEach
  void start() throws Exception {
    server = new TestingServer();
    credentials = Files.writeString(work.resolve("credentials"), RIGHT);
  }

  /** With readable nodes, only the election notices. No text stands for no file. */
  @ParameterizedTest
  @CsvSource({"closed,ann:expired", "readable,ann:expired", "closed,''"})
  void aRefusedReopeningIsWaitedOut(String access, String meanwhile) throws Exception {
    try (Storage other = source(access).open()) {
      Leadership lease = other.election().campaign(OTHER, SOON).orElseThrow();
      try (LeaderElector standby = LeaderElector.on("zookeeper", work, source(access)).start()) {
        Deadline.after(SOON).await("it is in order", () -> standby.health().isInOrder());
        if (meanwhile.isEmpty()) {
          Files.delete(credentials);
        } else {
          Files.writeString(credentials, meanwhile);
        }
        opened.get(1).close();
        Deadline.after(SOON)
            .await("it tries again or ends", () -> attempts.get() > 3 || standby.ended().isDone());
        assertThat(standby.ended()).isNotDone();
        Files.move(
            Files.writeString(work.resolve("next"), RIGHT),
            credentials,
            StandardCopyOption.ATOMIC_MOVE);
        lease.resign();
        standby.awaitLead(SOON);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"closed", "readable"})
  void aFirstStartWithAWrongPasswordEnds(String access) throws Exception {
    source(access).open().close();
    Files.writeString(credentials, "ann:wrong");
    try (LeaderElector elector = LeaderElector.on("zookeeper", work, source(access)).start()) {
      LeaderEnd end = elector.ended().get(SOON.toSeconds(), TimeUnit.SECONDS);
      assertThat(end.next()).isEqualTo(LeaderEnd.Next.REPAIR);
      assertThat(end.explanation()).contains("no permission");
    }
  }

  @Test
  void aClientWhoseReconnectionWasRefusedIsReplaced() throws Exception {
    try (TcpProxy network = TcpProxy.to(new InetSocketAddress("127.0.0.1", server.getPort()));
        LeaderElector elector = LeaderElector.on("zookeeper", work, mending(network)).start()) {
      elector.awaitLead(SOON);
      ProviderRegistry.removeProvider(DigestCredentials.SCHEME); // the server refuses every login
      network.cut();
      Deadline.after(SOON).await("it opens the storage again", () -> attempts.get() > 1);
      elector.awaitLead(SOON);
    } finally {
      ProviderRegistry.reset();
    }
  }

  /** Each opening finds a server that takes logins. */
  private StorageSource mending(TcpProxy network) {
    return () -> {
      ProviderRegistry.reset();
      return source("closed", network.address().getPort()).open();
    };
  }

  private StorageSource source(String access) {
    return source(access, server.getPort());
  }

  private StorageSource source(String access, int port) {
    return () -> {
      attempts.incrementAndGet();
      Storage storage =
          Registries.open(
              "zk://127.0.0.1:" + port + "/owned",
              Map.of("zk_credentials_file", credentials.toString(), "zk_access", access));
      opened.add(storage);
      return storage;
    };
  }
}
