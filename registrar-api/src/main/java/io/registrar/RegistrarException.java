package io.registrar;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] A failed registrar call. Each subclass calls for a different reaction. A refusal
 * is not a failure; see {@link Outcome.Refused}.
 */
public abstract sealed class RegistrarException extends Exception
    permits BusyException,
        UnreachableException,
        OutcomeUnknownException,
        RegistrarEndedException,
        RecoveryException {
  private static final long serialVersionUID = 1L;

  RegistrarException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
