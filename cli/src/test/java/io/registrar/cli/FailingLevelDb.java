package io.registrar.cli;

import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** LevelDB with batches of ten records. In one work directory, it takes only so many commits. */
final class FailingLevelDb implements StorageProvider {
  private final StorageProvider real = StorageCatalog.discover().named("leveldb");
  private final Path failing;
  private final AtomicInteger left;

  FailingLevelDb(Path failing, int commits) {
    this.failing = failing;
    this.left = new AtomicInteger(commits);
  }

  @Override
  public String name() {
    return real.name();
  }

  @Override
  public String description() {
    return real.description();
  }

  @Override
  public int contractVersion() {
    return real.contractVersion();
  }

  @Override
  public List<StorageOption<?>> options() {
    return real.options();
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    Storage opened = real.open(settings, timeout);
    return settings.workDirectory().equals(failing) ? new Filling(opened) : opened;
  }

  private final class Filling extends ForwardingStorage {
    Filling(Storage storage) {
      super(storage);
    }

    @Override
    public BatchSize usualBatch() {
      return new BatchSize(Limits.LEAST_BATCH_BYTES, 10);
    }

    @Override
    public StorageSession acquire(String owner, Floor floor, Duration timeout)
        throws StorageException {
      return new ForwardingSession(super.acquire(owner, floor, timeout)) {
        @Override
        public long commit(Batch batch, Duration limit) throws StorageException {
          if (left.getAndDecrement() <= 0) {
            throw new UnavailableException("the disk is full");
          }
          return super.commit(batch, limit);
        }
      };
    }
  }
}
