package io.registrar.log.internal.runtime.offline;

import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.port.AddressBook;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Membership;
import java.io.IOException;
import java.util.Optional;

/**
 * Metadata kept outside the store, to distinguish a new log from a lost one. Used by one thread at
 * a time.
 */
public interface EnsembleMemory {
  /** The ensemble that this member has belonged to, if any. */
  Optional<EnsembleId> ensemble();

  /** Whether an empty store means a new log or a lost one. */
  Damage damageIfEmpty();

  /**
   * Saves the ensemble, its members and their addresses. Durable on return; cheap if nothing has
   * changed.
   */
  void keep(EnsembleId ensemble, Membership membership, AddressBook addresses) throws IOException;

  /** Releases what it holds. Idempotent. */
  default void close() throws IOException {}
}
