package io.registrar;

import java.util.Objects;

/**
 * [For embedders] Thrown by an {@link Operation} that refuses: nothing of it takes effect, the rest
 * of its batch is unaffected, and its caller gets {@link Outcome.Refused} with its cause and
 * message. {@link Outcome#result} throws it again.
 */
public final class Refusal extends Exception {
  private static final long serialVersionUID = 1L;

  // Outcome.Refused can get no further component, so these two are known by their messages. The
  // second may go on to name a migration.
  static final String KEY_OF_ANOTHER_REQUEST =
      "this key was used for another request, or for this one in another form, and that has taken"
          + " effect; look at what it did, because under a new key this one would take effect too";
  static final String RESULT_OF_ANOTHER_TYPE =
      "this request has taken effect before, but its result is of another type than this program expects";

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
   * @param cause the category of the refusal
   * @param message one sentence: what was refused and why
   */
  public Refusal(Cause cause, String message) {
    super(message, null, false, false); // an expected outcome: skip the costly stack trace
    this.reason = cause;
  }

  /**
   * The category of the refusal, as in {@link Outcome.Refused#cause}. It is unrelated to {@link
   * #getCause}, which is always null: no other exception lies behind a refusal.
   *
   * @since 1.1.0
   */
  public Cause cause() {
    return reason;
  }

  /**
   * The same as {@link #cause}. Prefer that, since {@link Outcome.Refused#reason} is the message.
   */
  public Cause reason() {
    return reason;
  }

  /**
   * Whether this is the {@link Cause#CONFLICT} of a {@link RequestKey}, and not the operation's
   * own. A request under that key has taken effect, but it had another fingerprint, or its result
   * cannot be read. The operation has not run.
   *
   * @since 1.1.0
   */
  public boolean keyWasUsed() {
    return keyWasUsed(reason, getMessage());
  }

  static boolean keyWasUsed(Cause cause, String message) {
    return cause == Cause.CONFLICT
        && (KEY_OF_ANOTHER_REQUEST.equals(message) || message.startsWith(RESULT_OF_ANOTHER_TYPE));
  }

  /** The message, which is never null here. */
  @Override
  public String getMessage() {
    return Objects.toString(super.getMessage(), "no reason was given");
  }
}
