package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.BrokenStoragesTest.KitOfTheBroken;
import io.registrar.tck.wire.CellWireProvider;
import io.registrar.tck.wire.WireServer;
import io.registrar.tck.wire.WireStorageProvider;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The election built on a compare-and-set cell passes the kit's rules over a network. */
@Tag("release")
class CellElectionRulesTest {
  @AutoClose private static WireServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new WireServer();
  }

  @ParameterizedTest
  @ValueSource(strings = {"8.3", "rule_6_5_electionsAreSeparate"})
  void itIsAccepted(String rule) {
    assertThat(BrokenStoragesTest.run(Kit.class, CellWireProvider.class, rule)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"8.1", "8.2"})
  void itIsAcceptedOverTime(String rule) {
    itIsAccepted(rule);
  }

  static class Kit extends KitOfTheBroken {
    @Override
    protected StorageTarget target(Path directory) {
      return at(super.target(directory), server.address());
    }

    @Override
    protected Faults faults() {
      return Faults.none().withConnection(server.address(), Kit::at);
    }

    private static StorageTarget at(StorageTarget target, InetSocketAddress address) {
      return target.with(WireStorageProvider.PORT.name(), Integer.toString(address.getPort()));
    }
  }
}
