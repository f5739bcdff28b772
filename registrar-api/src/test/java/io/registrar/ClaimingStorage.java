package io.registrar;

import io.registrar.spi.Capability;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;
import java.util.Set;

/** Another storage, which claims exactly these capabilities. */
public class ClaimingStorage extends ForwardingStorage {
  private final Set<Capability> claimed;

  public ClaimingStorage(Storage storage, Capability... claimed) {
    super(storage);
    this.claimed = Set.of(claimed);
  }

  @Override
  public Set<Capability> capabilities() {
    return claimed;
  }
}
