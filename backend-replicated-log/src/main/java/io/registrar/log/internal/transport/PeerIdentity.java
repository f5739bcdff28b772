package io.registrar.log.internal.transport;

import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Member;
import java.util.Optional;

/**
 * The identity that a replica presents in a handshake. It changes at run time when the replica gets
 * a new incarnation, or creates or joins an ensemble.
 *
 * @param member id and incarnation
 * @param ensemble empty until the replica belongs to one
 */
public record PeerIdentity(Member member, Optional<EnsembleId> ensemble) {

  /** Whether the two belong to different ensembles. */
  boolean isForeignTo(PeerIdentity other) {
    return ensemble.isPresent()
        && other.ensemble.isPresent()
        && !ensemble.orElseThrow().equals(other.ensemble.orElseThrow());
  }
}
