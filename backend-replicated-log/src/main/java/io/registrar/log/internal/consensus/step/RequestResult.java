package io.registrar.log.internal.consensus.step;

import io.registrar.log.paxos.Position;

/** How a request ended. */
public sealed interface RequestResult {
  /** Chosen at this position, and in effect. */
  record Taken(Position position) implements RequestResult {}

  /** The request had no effect and never will. */
  record Refused(Reason reason) implements RequestResult {}

  /**
   * This replica cannot tell: it stopped with the entry in flight, or the position at which it was
   * in flight was cut from the log before this replica learned it.
   */
  record Unknown() implements RequestResult {}

  /** Why a request was refused. */
  enum Reason {
    /** A later epoch has begun. */
    FENCED,
    /** The epoch is current, but the version that it follows is not. */
    STALE_VERSION,
    /** As many requests as {@link ReplicaLimits#pending} allows are waiting. */
    BUSY,
    /** The entry is larger than {@link ReplicaLimits#entryBytes}. */
    TOO_LARGE,
    /** This replica does not vote, so it cannot coordinate. */
    NOT_A_VOTER,
    /** The caller withdrew it before it was proposed. */
    WITHDRAWN,
    /**
     * The learner to add is absent or has not caught up, too few remaining voters have responded
     * recently, or there is nothing to change. A new coordinator waits a few heartbeats before
     * reporting this.
     */
    NOT_READY,
    /** The replica stopped, or must restart as a new incarnation, and had not proposed it. */
    STOPPED,
    /** The entry was chosen, but is a no-op for another reason. */
    NO_EFFECT
  }
}
