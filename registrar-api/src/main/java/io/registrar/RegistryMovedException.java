package io.registrar;

import io.registrar.internal.base.message.Causes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * [For embedders] The registry has moved to another storage. Restart the masters with its new
 * location.
 */
public final class RegistryMovedException extends Exception {
  private static final long serialVersionUID = 1L;

  /**
   * @since 2.0.0
   */
  public RegistryMovedException(String message) {
    super(message);
  }

  /** Finds this exception in a failure's cause chain. */
  public static Optional<RegistryMovedException> in(@Nullable Throwable failure) {
    return Causes.find(failure, RegistryMovedException.class);
  }
}
