package io.registrar.leader;

/**
 * [For embedders] A master's state, for supervisors, load balancers and status pages.
 *
 * @param state whether it leads
 * @param explanation why it is not {@linkplain #isInOrder in order}; empty if it is
 */
public record LeaderHealth(State state, String explanation) {
  /**
   * Whether the cluster can count on this master, so that another may be restarted. A leader is in
   * order while it answers its callers. A standby is in order if it could take over now: it reaches
   * its storage, would accept the registry, has a current copy and, on the replicated log, votes.
   * The same goes for one that {@linkplain ElectorBuilder#neverLead never leads}.
   */
  public boolean isInOrder() {
    return state != State.ENDED && explanation.isEmpty();
  }

  /** Whether a master leads. */
  public enum State {
    /** Leading: live and ready. */
    LEADING,
    /** Waiting for the election or the storage: live, but not ready. */
    STANDING_BY,
    /** The elector has ended; the process should exit. */
    ENDED
  }
}
