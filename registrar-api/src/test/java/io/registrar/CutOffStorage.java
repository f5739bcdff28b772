package io.registrar;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;

/** Stores so many commits, and reports the last as unknown, as if its process were killed there. */
final class CutOffStorage extends ForwardingStorage {
  private int left;

  CutOffStorage(Storage storage, int commits) {
    super(storage);
    left = commits;
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    return new ForwardingSession(super.acquire(owner, floor, timeout)) {
      @Override
      public long commit(Batch batch, Duration limit) throws StorageException {
        long version = super.commit(batch, limit);
        if (--left == 0) {
          throw new CommitUnknownException("it was cut off");
        }
        return version;
      }
    };
  }
}
