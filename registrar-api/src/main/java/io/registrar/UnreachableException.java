package io.registrar;

import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The call certainly had no effect, now or later: try again.
 *
 * <p>From a {@link Registrar}, it means that the storage could not be reached, or not in time. The
 * registrar still leads as far as it knows. From {@code LeaderElector.applyAndWait}, it means that
 * no leader was reached in time, that the leader's program cannot perform the call, or that the
 * elector is closed.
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
