package io.registrar.log.replica;

import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * [For embedders] A replica's status, as last published by its thread.
 *
 * @param member its id and incarnation
 * @param phase its lifecycle state
 * @param chosen the last position that it knows to be chosen
 * @param footing its log's base and snapshot range, once it has a log
 * @param base the ensemble, membership, epoch and version after {@code chosen}
 * @param role whether entries proposed here go straight to the acceptors
 * @param stopped the reason, if it stopped itself
 * @param failure the failure that ended it, if any; a {@link ReplicaEndedException} if it was
 *     closed
 */
public record ReplicaStatus(
    Member member,
    Phase phase,
    Position chosen,
    Optional<Footing> footing,
    Optional<LogBase> base,
    Role role,
    Optional<StopReason> stopped,
    @Nullable Throwable failure) {

  /** Whether a replica is the Paxos leader. */
  public enum Role {
    /** It leads, and proposes entries. */
    COORDINATOR,
    /** Another replica leads, or none does. */
    FOLLOWER
  }

  /** Whether it votes, and so may coordinate. */
  public boolean votes() {
    return phase == Phase.VOTING;
  }

  /** Whether this process closed it deliberately. */
  public boolean isClosed() {
    return failure instanceof ReplicaEndedException;
  }

  /** Whether it will never take part again. */
  public boolean hasEnded() {
    return failure != null || stopped.isPresent();
  }
}
