package io.registrar.campaign.embedder;

import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Stands for a third party's storage that never sends a commit again, as ours do. It is LevelDB,
 * but each commit first waits for a server's byte, and fails without effect if the link breaks.
 */
public final class ImpatientProvider implements StorageProvider {
  private static final StorageOption<String> SERVER =
      StorageOption.text("impatient_port", "PORT", "the server's port on loopback");

  @Override
  public String name() {
    return "impatient";
  }

  @Override
  public String description() {
    return "LevelDB behind a link";
  }

  @Override
  public int contractVersion() {
    return 1;
  }

  @Override
  public List<StorageOption<?>> options() {
    return List.of(SERVER);
  }

  @Override
  public boolean mayHoldRegistry(StorageSettings settings) {
    return true;
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    StorageProvider levelDb = StorageCatalog.discover().named("leveldb");
    String path = settings.workDirectory().resolve(settings.registry().toString()).toString();
    StorageSettings local =
        StorageSettings.read(
            levelDb, settings.registry(), settings.workDirectory(), Map.of("leveldb_path", path));
    int port = Integer.parseInt(settings.get(SERVER));
    return new ForwardingStorage(levelDb.open(local, timeout)) {
      @Override
      public BatchSize usualBatch() {
        return new BatchSize(1 << 20, 600);
      }

      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        return new ForwardingSession(super.acquire(owner, floor, timeout)) {
          @Override
          public long commit(Batch batch, Duration timeout) throws StorageException {
            awaitByte(port, timeout);
            return super.commit(batch, timeout);
          }
        };
      }
    };
  }

  private static void awaitByte(int port, Duration timeout) throws UnavailableException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout((int) Math.max(1, timeout.toMillis() / 4));
      if (socket.getInputStream().read() < 0) {
        throw new UnavailableException("the link was closed");
      }
    } catch (IOException e) {
      throw new UnavailableException("the link broke: " + e.getMessage(), e);
    }
  }
}
