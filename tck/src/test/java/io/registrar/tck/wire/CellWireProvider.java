package io.registrar.tck.wire;

import io.registrar.spi.Election;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.support.CellElection;
import io.registrar.testing.ForwardingStorage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;

/** Opens a {@link WireStorage} whose election uses nothing but compare-and-set. */
public class CellWireProvider extends WireStorageProvider {
  @Override
  public Storage open(StorageSettings settings, Duration timeout) {
    InetSocketAddress server =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.get(PORT));
    WireClient client =
        new WireClient(server, settings.workDirectory() + "/" + settings.registry().text());
    CellElection election =
        new CellElection(new WireCell(client), server.toString(), Duration.ofSeconds(2));
    return new ForwardingStorage(new WireStorage(client)) {
      @Override
      public Election election() throws StorageException {
        client.requireOpen();
        return election;
      }

      @Override
      public void close() {
        election.close(); // first, because it resigns through the client
        super.close();
      }
    };
  }
}
