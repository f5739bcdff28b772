package io.registrar.internal.witness;

import io.registrar.RegistryLoss;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * This master must not lead or serve the registry. The promised classes turn it into a {@code
 * RecoveryException}, which only they can construct.
 */
public final class UnfitRegistryException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable RegistryLoss loss;
  private final boolean moved;
  private transient @Nullable Unreadable unreadable;

  public UnfitRegistryException(String message, @Nullable Throwable cause) {
    this(message, cause, null, false);
  }

  public UnfitRegistryException(
      String message, @Nullable Throwable cause, @Nullable RegistryLoss loss, boolean moved) {
    super(message, cause);
    this.loss = loss;
    this.moved = moved;
  }

  public UnfitRegistryException(Unreadable records, @Nullable Throwable cause) {
    this(records.explanation(), cause);
    unreadable = records;
  }

  /** The records that this program cannot read, if that is the reason. */
  public Optional<Unreadable> unreadable() {
    return Optional.ofNullable(unreadable);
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
