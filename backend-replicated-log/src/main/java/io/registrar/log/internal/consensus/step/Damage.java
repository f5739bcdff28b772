package io.registrar.log.internal.consensus.step;

import io.registrar.log.paxos.EnsembleId;
import java.util.Optional;

/**
 * The store's condition when a replica is restored.
 *
 * @param kind whether data was lost
 * @param ensemble the log's ensemble, if still known from the damaged store or the ensemble file.
 *     It must have completed bootstrap, because any holder of its bootstrap record starts voting on
 *     this evidence. Such a replica bootstraps no other ensemble
 */
public record Damage(Kind kind, Optional<EnsembleId> ensemble) {
  /** What happened to a store. */
  public enum Kind {
    /** The store is intact or new. */
    NONE,
    /**
     * Synced records are lost, altered or rolled back, or the log has vanished while its ensemble
     * file remains. Must be reported at every start until the store holds a record of its own
     * again: a crash may come before the first ones are synced.
     */
    LOST
  }

  /** An intact or new store. */
  public static Damage none() {
    return new Damage(Kind.NONE, Optional.empty());
  }

  /** A lost, damaged or rolled-back store, which has been set aside. */
  public static Damage lost(Optional<EnsembleId> ensemble) {
    return new Damage(Kind.LOST, ensemble);
  }
}
