package io.registrar.tck;

import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;

/**
 * A storage whose sessions are {@link SteadySession}s: for rules that are not about failed commits,
 * so that a storage with occasional failures that the contract allows is not mistaken for a broken
 * one.
 */
final class SteadyStorage extends ForwardingStorage {
  private final Storage storage;

  SteadyStorage(Storage storage, CommitTrail trail) {
    this(new RetryingStorage(storage, trail));
  }

  SteadyStorage(RetryingStorage storage) {
    super(storage);
    this.storage = storage;
  }

  @Override
  public SteadySession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    return new SteadySession(storage, owner, floor, storage.acquire(owner, floor, timeout));
  }
}
