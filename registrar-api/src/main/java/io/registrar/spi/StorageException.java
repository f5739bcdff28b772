package io.registrar.spi;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders and backend authors] A failed storage call. Each subclass requires a different
 * reaction from the caller. The message says what was tried, against what, for how long, and what
 * to do next (rule 5.4).
 */
public abstract sealed class StorageException extends Exception
    permits LimitExceededException,
        UnavailableException,
        FencedException,
        CommitUnknownException,
        DamagedException,
        IncompatibleException,
        InUseException,
        ClosedException,
        NotSupportedException {
  private static final long serialVersionUID = 1L;

  private boolean turnedAway;

  StorageException(String message, @Nullable Throwable cause) {
    // A backend may pass on the message of its engine's exception, which need not have one.
    super(message == null && cause != null ? cause.toString() : message, cause);
    this.turnedAway = cause instanceof StorageException passedOn && passedOn.turnedAway;
  }

  /**
   * Says that the engine has turned this master away for a reason that may pass: it is read-only,
   * or refuses the login or a right. At a first start that suggests a wrong setting. Later it is an
   * outage, as in a failover or after a token has expired. A backend cannot tell which, so the
   * elector decides.
   *
   * @hidden
   */
  public final StorageException asTurnedAway() {
    turnedAway = true;
    return this;
  }

  /**
   * Whether {@link #asTurnedAway} was said of this failure, or of the one that it passes on.
   *
   * @hidden
   */
  public final boolean isTurnedAway() {
    return turnedAway;
  }
}
