package io.registrar.tck.plain;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.nio.file.FileAlreadyExistsException;
import java.time.Duration;
import java.util.Set;

/** A plain storage shared between processes, which reloads its state before each operation. */
public class SharedPlainStorage extends PlainStorage {
  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE, Capability.SHARED);
  }

  @Override
  public synchronized StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    return retryOnConflict(() -> super.acquire(owner, floor, timeout));
  }

  @Override
  protected synchronized long commit(PlainSession by, Batch batch) throws StorageException {
    return retryOnConflict(() -> super.commit(by, batch));
  }

  @Override
  protected synchronized void confirm(PlainSession by) throws StorageException {
    load(file);
    super.confirm(by);
  }

  @Override
  public synchronized Snapshot read(Duration timeout) throws StorageException {
    load(file);
    return super.read(timeout);
  }

  /** An operation on the freshly loaded state. */
  @FunctionalInterface
  private interface Step<T> {
    T take() throws StorageException;
  }

  private <T> T retryOnConflict(Step<T> step) throws StorageException {
    while (true) {
      load(file);
      try {
        return step.take();
      } catch (UnavailableException e) {
        if (!(e.getCause() instanceof FileAlreadyExistsException)) {
          throw e;
        }
      }
    }
  }
}
