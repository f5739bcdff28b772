package io.registrar.internal.registrar.header;

import io.registrar.RegistryLoss;
import io.registrar.RegistryState;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;

/** Writes an operator's acceptance of a loss into a registry's header, without a leader. */
public record LossAcceptance(RegistryLoss loss, Storage storage, Duration timeout) {
  /** The work of {@link RegistryLoss#acceptIn}. */
  public boolean commit() throws StorageException {
    if (isCommitted()) {
      return false;
    }
    RegistryHeader found = RegistryHeader.of(StoredRegistry.head(storage, timeout).header());
    // Raising the version of another registry would hide a rollback of that one.
    Floor floor =
        found.registry().equals(loss.registry()) ? AcceptedLosses.beyond(loss) : Floor.NONE;
    try (FencedHead fenced = FencedHead.acquire(storage, "accepting a loss", floor, timeout)) {
      fenced.replace(requireActive(fenced.header()).accepting(loss, fenced.head().version()));
      return true;
    }
  }

  /** Fences nobody. */
  public boolean isCommitted() throws StorageException {
    HeadLookup.Head head = StoredRegistry.head(storage, timeout);
    return requireActive(RegistryHeader.of(head.header()))
        .hasAccepted(loss, head.epoch(), head.version());
  }

  private static RegistryHeader requireActive(RegistryHeader header) throws IncompatibleException {
    header.requireKnownLevel();
    if (header.state() != RegistryState.ACTIVE) {
      throw new IncompatibleException(
          header.inactivity() + ": accept the loss in the storage that the masters are to lead");
    }
    return header;
  }
}
