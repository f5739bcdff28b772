package io.registrar.log.internal.consensus.step;

import io.registrar.log.internal.consensus.model.Ballot;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.paxos.EnsembleId;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import io.registrar.log.paxos.StopReason;
import java.util.Optional;

/** An event from the consensus core to the application. */
public sealed interface ReplicaEvent {

  /** The next chosen entry, each position once, in order, after the last {@link Replay}. */
  record Chosen(Position position, Entry entry, Effect effect) implements ReplicaEvent {}

  /** Whether a chosen entry took effect. All replicas agree on this. */
  enum Effect {
    /** It took effect. */
    TAKEN,
    /** It is a no-op: its epoch, version or membership was not current. */
    NOTHING
  }

  /**
   * The log starts at {@code footing}, and the store holds every entry from its begin through
   * {@code through}: the application discards its state and replays them. Delivered at start when
   * there is a log, and after a snapshot was fetched.
   */
  record Replay(Footing footing, Position through) implements ReplicaEvent {}

  /** The store may delete every entry before {@code footing.base().begin()}. */
  record Truncated(Footing footing) implements ReplicaEvent {}

  /** A session has begun: its epoch entry is chosen at {@code position}. */
  record Acquired(RequestId request, long epoch, Position position) implements ReplicaEvent {}

  /** The session was the latest at some moment since the request came in. */
  record Confirmed(RequestId request, long epoch) implements ReplicaEvent {}

  /** Everything chosen before the request is at or before {@code position}, and delivered. */
  record Readable(RequestId request, Position position) implements ReplicaEvent {}

  /** The result of a request. */
  record Settled(RequestId request, RequestResult result) implements ReplicaEvent {}

  /** This replica holds the lease. */
  record Elected(RequestId request, Ballot ballot) implements ReplicaEvent {}

  /** The lease reported by {@link Elected} has ended. */
  record LeaseEnded(RequestId request) implements ReplicaEvent {}

  /**
   * The store must be set aside and the replica restored from nothing, as {@link Damage#lost}. It
   * takes no further part until then.
   */
  record ResetRequired(Cause cause, Optional<EnsembleId> ensemble) implements ReplicaEvent {
    /** Why the store must be set aside. */
    public enum Cause {
      /** The store reported damage, or its records do not fit together. */
      DAMAGED,
      /** A member has seen a later state of this incarnation, or a copy of it. */
      ROLLED_BACK
    }
  }

  /** The replica has stopped permanently. */
  record Stopped(StopReason reason) implements ReplicaEvent {}

  /** An anomaly to log and count; it requires no other action. */
  record Noticed(Notice notice, MemberId about) implements ReplicaEvent {}

  /** The kinds of anomaly. */
  enum Notice {
    /** A frame that cannot be decoded. */
    MALFORMED,
    /** A message of another ensemble. */
    FOREIGN,
    /** A message whose sender id differs from the connection's member id. */
    IMPOSTOR,
    /** A joining replica claims the member id of a live incarnation. */
    DUPLICATE_ID
  }
}
