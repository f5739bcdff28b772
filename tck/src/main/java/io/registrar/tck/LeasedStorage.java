package io.registrar.tck;

import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A storage that wins the election before it acquires, as a master's does, and keeps the lease
 * until it is closed. A backend may be tempted to trust that lease instead of the fence.
 * Thread-safe.
 */
final class LeasedStorage extends ForwardingStorage {
  private volatile @Nullable ElectedCandidate elected;

  LeasedStorage(Storage storage) {
    super(storage);
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    holdTheLease();
    return super.acquire(owner, floor, timeout);
  }

  /** A rival's acquire or a stalled machine may have ended the lease since the last session. */
  private synchronized void holdTheLease() throws StorageException {
    ElectedCandidate held = elected;
    try {
      if (held == null || held.leadership().awaitEnd(Duration.ZERO)) {
        resign();
        elected = ElectedCandidate.of(election(), ElectionRules.FIRST);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while asking whether the lease has ended", e);
    }
  }

  private void resign() {
    ElectedCandidate held = elected;
    elected = null;
    if (held != null) {
      held.close();
    }
  }

  /** Resigns first, so that the next opening need not wait for the lease to run out. */
  @Override
  public void close() {
    resign();
    super.close();
  }
}
