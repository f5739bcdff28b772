package io.registrar.failover;

import io.registrar.spi.BatchSize;
import io.registrar.spi.Limits;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;

/** A storage that takes no more at once than every storage must. */
final class NarrowStorage extends ForwardingStorage {
  NarrowStorage(Storage inner) {
    super(inner);
  }

  @Override
  public Limits limits() {
    return Limits.LEAST;
  }

  @Override
  public BatchSize usualBatch() {
    return BatchSize.largest(limits());
  }
}
