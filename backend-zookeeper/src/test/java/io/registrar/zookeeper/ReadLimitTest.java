package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server refuses a request that reads more nodes than {@code zookeeper.multiRead.maxOps}. */
class ReadLimitTest {
  @AutoClose private EmbeddedServer server;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    server = EmbeddedServer.start(directory);
  }

  private Storage registryOf(int records) throws Exception {
    Storage storage = Registries.open("zk://" + server.connectString() + "/limit");
    Registries.lead(storage)
        .commit(Registries.many("r", records, new byte[1]).build(), Registries.TIMEOUT);
    return storage;
  }

  @ParameterizedTest
  @ValueSource(ints = {998, 999, 2_000})
  void readsStayWithinTheDefault(int records) throws Exception {
    try (Storage storage = registryOf(records)) {
      assertThat(Registries.read(storage)).hasSize(records);
    }
  }

  @Test
  void aLowerLimitIsNamed() throws Exception {
    try (Storage storage = registryOf(200)) {
      server.limitReads(100);

      assertThatThrownBy(() -> Registries.read(storage))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("zookeeper.multiRead.maxOps on the servers is at least 1000");
    }
  }
}
