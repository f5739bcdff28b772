package io.registrar;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The registrar's queue is full. The operation was rejected and has no effect. Back
 * off and retry.
 */
public final class BusyException extends RegistrarException {
  private static final long serialVersionUID = 1L;

  /**
   * @since 2.0.0
   */
  public BusyException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
