package io.registrar.zookeeper.internal.write;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.fixture.zookeeper.StandaloneServer;
import io.registrar.spi.Batch;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.Registries;
import io.registrar.zookeeper.internal.client.Access;
import io.registrar.zookeeper.internal.client.ConnectionSettings;
import io.registrar.zookeeper.internal.client.ZooKeeperUrl;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.FenceNode;
import io.registrar.zookeeper.internal.node.HeadNode;
import io.registrar.zookeeper.internal.node.Layout;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.curator.test.InstanceSpec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One server has the larger buffer, the other was forgotten. */
@Tag("slow")
class ServerBuffersTest {
  private static final int BUFFER = 4 << 20;

  @AutoClose private static StandaloneServer larger;
  @AutoClose private static EmbeddedServer forgotten;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    larger = StandaloneServer.start("-Djute.maxbuffer=" + BUFFER);
    forgotten = EmbeddedServer.start(directory);
  }

  private static Batch batchOf(int bytes) {
    return Registries.many("r", bytes / 100_000, new byte[100_000]).build();
  }

  /** Asks the listed servers whether such a commit may go. */
  private static void require(String servers, Batch batch) throws StorageException {
    require(servers, batch, Registries.TIMEOUT);
  }

  private static void require(String servers, Batch batch, Duration timeout)
      throws StorageException {
    Layout layout = Layout.of("/buffers", RegistryName.DEFAULT);
    FenceAndHead fenceAndHead =
        new FenceAndHead(FenceNode.OF_NEW_REGISTRY, 1, HeadNode.OF_NEW_REGISTRY, 1, 0);
    KnownNodes known = new KnownNodes(layout, Access.OPEN);
    ConnectionSettings connection =
        new ConnectionSettings(
            ZooKeeperUrl.parse("zk://" + servers + "/buffers"),
            Optional.empty(),
            Access.OPEN,
            Duration.ofMinutes(10),
            Optional.empty(),
            OptionSpelling.FLAGS);
    new ServerBuffers(
            connection, MessageBudget.of(BUFFER, layout.root(), Access.OPEN, OptionSpelling.FLAGS))
        .require(known.plan(batch, fenceAndHead, 1), batch, Deadline.after(timeout));
  }

  @Test
  void requestIsAllowedIfEveryServerAcceptsIt() {
    assertThatCode(() -> require(larger.connectString(), batchOf(2_000_000)))
        .doesNotThrowAnyException();
  }

  @Test
  void serverWithTheSmallerBufferIsNamed() {
    assertThatThrownBy(
            () ->
                require(
                    larger.connectString() + "," + forgotten.connectString(), batchOf(2_000_000)))
        .isInstanceOf(LimitExceededException.class)
        .hasMessageContaining(forgotten.connectString())
        .hasMessageContaining("set jute.maxbuffer to " + BUFFER);
  }

  @Test
  void aServerThatCannotBeAskedIsNoLimitAndIsNamed() {
    String gone = "127.0.0.1:" + InstanceSpec.getRandomPort();

    assertThatThrownBy(() -> require(larger.connectString() + "," + gone, batchOf(2_000_000)))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining(gone)
        .hasMessageContaining("start that server");
  }

  @Test
  @Timeout(60)
  void pausedServerDoesNotBlockForALongSession() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      String address = "127.0.0.1:" + silent.getLocalPort();

      assertThatThrownBy(() -> require(address, batchOf(2_000_000), Duration.ofSeconds(1)))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining(address);
    }
  }

  @Test
  void defaultBufferNeedsNoProbe() {
    assertThatCode(() -> require("127.0.0.1:" + InstanceSpec.getRandomPort(), batchOf(600_000)))
        .doesNotThrowAnyException();
  }
}
