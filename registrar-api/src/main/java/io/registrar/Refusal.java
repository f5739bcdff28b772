package io.registrar;

/**
 * [For embedders] Thrown by an {@link Operation} that refuses: nothing of it takes effect, the rest
 * of its batch is unaffected, and its caller gets {@link Outcome.Refused} with this reason. {@link
 * Outcome#result} throws it again.
 */
public final class Refusal extends Exception {
  private static final long serialVersionUID = 1L;

  private final Cause reason;

  /** The machine-readable category of a refusal. */
  public enum Cause {
    /** The target record does not exist. */
    UNKNOWN,
    /** The record's state does not allow the operation. */
    CONFLICT,
    /** The request is not permitted, regardless of state. */
    FORBIDDEN,
    /** An argument is malformed or out of range. */
    INVALID,
    /** The change exceeds a storage limit. */
    LIMIT
  }

  /**
   * @param reason the category of the refusal
   * @param message one sentence: what was refused and why
   */
  public Refusal(Cause reason, String message) {
    super(message, null, false, false); // an expected outcome: skip the costly stack trace
    this.reason = reason;
  }

  /** The category of the refusal. */
  public Cause reason() {
    return reason;
  }

  /** The message, which is never null here. */
  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
