package io.registrar.tck.wire;

import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.StorageTck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The kit accepts a correct storage behind a network, whatever it does to the connections. */
@Tag("release")
class WireTckTest extends StorageTck {
  @AutoClose private static WireServer server;

  @BeforeAll
  static void start() throws IOException {
    server = new WireServer();
  }

  @Override
  protected StorageTarget target(Path directory) {
    return at(StorageTarget.of(WireStorageProvider.class, directory), server.address());
  }

  @Override
  protected Faults faults() {
    return Faults.none().withConnection(server.address(), WireTckTest::at);
  }

  private static StorageTarget at(StorageTarget target, InetSocketAddress address) {
    return target.with(WireStorageProvider.PORT.name(), Integer.toString(address.getPort()));
  }
}
