package io.registrar;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The operation may or may not have taken effect.
 *
 * <p>From a {@link Registrar}, it means that the registrar has ended. The next recovery, by this
 * master after a restart or by another, reveals which. From {@code LeaderElector.applyAndWait}, it
 * means that the call ended without an answer that it could read, and may yet take effect.
 */
public final class OutcomeUnknownException extends RegistrarException {
  private static final long serialVersionUID = 1L;

  /**
   * @since 2.0.0
   */
  public OutcomeUnknownException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
