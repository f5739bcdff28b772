package io.registrar;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The storage could not be reached, or not in time; the call certainly had no
 * effect, now or later. The registrar still leads as far as it knows: try again.
 */
public final class UnreachableException extends RegistrarException {
  private static final long serialVersionUID = 1L;

  /**
   * @since 2.0.0
   */
  public UnreachableException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
