package io.registrar.cli.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageProvider;
import io.registrar.tck.StorageTarget;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineAddressTest {
  private static final Map<String, String> OPTIONS =
      Map.of("url", "db://127.0.0.1:543/name", "other", "127.0.0.1:5432");

  @Test
  void theProxyTakesThePlaceOfExactlyThatAddress() {
    EngineAddress engine = EngineAddress.in(OPTIONS, "127.0.0.1:543");
    StorageTarget target =
        new StorageTarget(StorageProvider.class, OPTIONS, RegistryName.DEFAULT, Path.of("."));

    assertThat(engine.address()).isEqualTo(new InetSocketAddress("127.0.0.1", 543));
    assertThat(engine.through(target, new InetSocketAddress("127.0.0.1", 7)).options())
        .isEqualTo(Map.of("url", "db://127.0.0.1:7/name", "other", "127.0.0.1:5432"));
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, is no HOST:PORT",
    "127.0.0.1:99999, is no HOST:PORT",
    "127.0.0.1:54, occurs in none"
  })
  void anAddressThatTheProxyCannotReplaceIsRefused(String text, String says) {
    assertThatThrownBy(() -> EngineAddress.in(OPTIONS, text)).hasMessageContaining(says);
  }
}
