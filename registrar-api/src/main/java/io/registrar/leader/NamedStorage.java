package io.registrar.leader;

import io.registrar.internal.StorageLocation;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;

/** What {@link StorageSource#named} returns. */
record NamedStorage(StorageLocation location) implements StorageSource, StorageLocation.Source {
  @Override
  public Storage open() throws StorageException {
    return location.provider().open(location.settings(), Duration.ofMinutes(1));
  }

  @Override
  public void checkTarget() throws IncompatibleException {
    location.provider().checkTarget(location.settings());
  }

  @Override
  public boolean mayHoldRegistry() {
    return location.provider().mayHoldRegistry(location.settings());
  }
}
