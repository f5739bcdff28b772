package io.registrar.internal.witness;

import io.registrar.RegistryLoss;
import org.jspecify.annotations.Nullable;

/**
 * This master must not lead or serve the registry. The promised classes turn it into a {@code
 * RecoveryException}, which only they can construct.
 */
public final class UnfitRegistryException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable RegistryLoss loss;
  private final boolean moved;

  public UnfitRegistryException(String message, @Nullable Throwable cause) {
    this(message, cause, null, false);
  }

  public UnfitRegistryException(
      String message, @Nullable Throwable cause, @Nullable RegistryLoss loss, boolean moved) {
    super(message, cause);
    this.loss = loss;
    this.moved = moved;
  }

  /** What this machine has seen and the storage lacks, if that is the reason. */
  public @Nullable RegistryLoss loss() {
    return loss;
  }

  /** Whether the registry has left for another storage. */
  public boolean hasMoved() {
    return moved;
  }
}
