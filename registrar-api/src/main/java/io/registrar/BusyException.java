package io.registrar;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The registrar's queue is full. The operation was rejected and has no effect. Back
 * off and retry.
 */
public final class BusyException extends RegistrarException {
  private static final long serialVersionUID = 1L;

  BusyException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
