package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rule 5.4 for {@code open}, at a server that takes the connection and never answers. */
@Tag("slow")
class SilentServerTest {
  @Test
  void anOpenEndsLongBeforeTheSessionTimeout(@TempDir Path directory) throws Exception {
    Duration session = Duration.ofSeconds(40);
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      StorageProvider provider = new ZooKeeperStorageProvider();
      Map<String, String> options =
          Map.of(
              "zk", "zk://127.0.0.1:" + silent.getLocalPort() + "/silent",
              "zk_session_timeout", session.toSeconds() + "secs");
      StorageSettings settings =
          StorageSettings.read(provider, RegistryName.DEFAULT, directory, options);
      long began = System.nanoTime();

      assertThatThrownBy(() -> provider.open(settings, Duration.ofSeconds(2)))
          .isInstanceOf(UnavailableException.class);

      assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(session.dividedBy(2));
    }
  }
}
