package io.registrar.leader;

/**
 * A master's state, for supervisors, load balancers and status pages.
 *
 * @param state whether it leads
 * @param explanation what keeps it from that, or why it has ended; empty if all is as it should be
 */
public record LeaderHealth(State state, String explanation) {
  /** Whether a master leads. */
  public enum State {
    /** Leading: live and ready. */
    LEADING,
    /** Waiting for the election or the storage: live, but not ready. */
    STANDING_BY,
    /** It will not lead any more: its process should end. */
    ENDED
  }
}
