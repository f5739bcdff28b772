package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.internal.runtime.offline.EnsembleMemory;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Membership;
import java.util.Optional;

/** Of a member whose store is always new. */
public final class NoMemory implements EnsembleMemory {
  @Override
  public Optional<EnsembleId> ensemble() {
    return Optional.empty();
  }

  @Override
  public Damage damageIfEmpty() {
    return Damage.none();
  }

  @Override
  public void keep(EnsembleId ensemble, Membership membership, AddressBook addresses) {
    // The store is never empty after this.
  }
}
