package io.registrar.log.internal.port;

/**
 * How a call on a {@link LogMember} ended.
 *
 * @param epoch the epoch that {@link LogMember#beginEpoch} began; otherwise 0
 */
public record CallResult(Code code, long epoch) {
  /** With any code but the first two, the call certainly had no effect and never will. */
  public enum Code {
    /** It took effect. */
    DONE,
    /** It was proposed, and this member cannot tell whether it was chosen. */
    UNKNOWN,
    /** A later epoch has begun. */
    FENCED,
    /** The epoch is current, but the version that the entry follows is not. */
    STALE_VERSION,
    /** Too many requests are waiting. */
    BUSY,
    /** The entry is over the size limit. */
    TOO_LARGE,
    /** This member does not vote, so it cannot propose. */
    NOT_A_VOTER,
    /** Cancelled or timed out before it was proposed. */
    WITHDRAWN,
    /** The membership cannot change yet. */
    NOT_READY,
    /** The replica stopped before it was proposed. */
    STOPPED,
    /** Chosen, but void for another reason. */
    NO_EFFECT
  }

  /** Whether it took effect. */
  public boolean isDone() {
    return code == Code.DONE;
  }
}
