package io.registrar.tck.wire;

import io.registrar.spi.RegistryName;
import io.registrar.spi.support.ElectionCell;
import io.registrar.tck.ElectionCellTck;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** {@link WireCell} keeps the contract of a cell. */
class WireCellTckTest extends ElectionCellTck {
  @AutoClose private static WireServer server;

  private final Queue<WireClient> clients = new ConcurrentLinkedQueue<>();

  @BeforeAll
  static void start() throws IOException {
    server = new WireServer();
  }

  @AfterEach
  void disconnect() {
    clients.forEach(WireClient::close);
  }

  @Override
  protected ElectionCell cell(RegistryName registry) {
    WireClient client = new WireClient(server.address(), registry.text());
    clients.add(client);
    return new WireCell(client);
  }
}
