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

  StorageException(String message, @Nullable Throwable cause) {
    // A backend may pass on the message of its engine's exception, which need not have one.
    super(message == null && cause != null ? cause.toString() : message, cause);
  }
}
