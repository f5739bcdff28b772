package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Storage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of client settings means the same with every supported client. */
class ClientSettingsTest {
  @TempDir private static Path directory;
  @AutoClose private static EmbeddedServer server;

  @BeforeAll
  static void start() throws Exception {
    server = EmbeddedServer.start(directory.resolve("server"));
  }

  @Test
  void fileAtARelativePathIsReadAsLatin1AndTrimmed() throws Exception {
    Path file = directory.resolve("settings");
    Files.writeString(
        file, "zookeeper.ssl.keyStore.password = clé \r\n", StandardCharsets.ISO_8859_1);
    try (Storage storage = open(Path.of("").toRealPath().relativize(file.toRealPath()))) {
      ZKClientConfig config =
          ((ZooKeeperStorage) storage).ensemble().handle().orElseThrow().getClientConfig();
      assertThat(config.getProperty("zookeeper.ssl.keyStore.password")).isEqualTo("clé");
    }
  }

  @Test
  void missingFileIsRefused() {
    assertRefused(directory.resolve("none"), "file is missing");
  }

  @Test
  void malformedFileIsRefused() throws Exception {
    assertRefused(Files.writeString(directory.resolve("bad"), "key=C:\\users"), "Malformed");
  }

  private static void assertRefused(Path file, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> open(file))
        .withMessageContainingAll(file + " cannot be read", reason);
  }

  private static Storage open(Path file) throws Exception {
    return Registries.open(
        "zk://" + server.connectString() + "/settings",
        Map.of("zk_client_config", file.toString()));
  }
}
