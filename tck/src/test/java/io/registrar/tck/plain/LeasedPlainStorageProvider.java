package io.registrar.tck.plain;

import io.registrar.spi.Capability;
import io.registrar.spi.Election;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.testing.ForwardingStorage;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;

/** Opens a storage at a {@link PlainServer} whose election is a {@link PlainLease}. */
public class LeasedPlainStorageProvider extends RemotePlainStorageProvider {
  protected Election election(PlainStore row) {
    return new PlainLease(row);
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    InetSocketAddress server =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.get(PORT));
    Election election =
        election(
            new RemotePlainStore(
                server,
                settings.workDirectory() + "/lease/" + settings.registry().text(),
                this::follows));
    return new ForwardingStorage(super.open(settings, timeout)) {
      @Override
      public Set<Capability> capabilities() {
        return Set.of(Capability.DURABLE, Capability.SHARED, Capability.ELECTION);
      }

      @Override
      public Election election() {
        return election;
      }
    };
  }
}
