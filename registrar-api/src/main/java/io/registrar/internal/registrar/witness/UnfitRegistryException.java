package io.registrar.internal.registrar.witness;

import io.registrar.RecoveryException;
import io.registrar.RegistryLoss;
import io.registrar.RegistryMovedException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** This master must not lead or serve the registry. */
public final class UnfitRegistryException extends Exception {
  private static final long serialVersionUID = 1L;

  /** What this machine has seen and the storage lacks, if that is the reason. */
  private final transient @Nullable RegistryLoss loss;

  private final boolean moved;
  private transient @Nullable Unreadable unreadable;
  private boolean outdated;
  private boolean atOperationLimit;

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

  /** For a program whose migrations do not fit the records. */
  public static UnfitRegistryException outdated(String message) {
    UnfitRegistryException refusal = new UnfitRegistryException(message, null);
    refusal.outdated = true;
    return refusal;
  }

  /** For a takeover that was given up because the embedder's code has blocked it. */
  public static UnfitRegistryException atOperationLimit(String message, Throwable cause) {
    UnfitRegistryException refusal = new UnfitRegistryException(message, cause);
    refusal.atOperationLimit = true;
    return refusal;
  }

  public boolean isAtOperationLimit() {
    return atOperationLimit;
  }

  public boolean isOutdated() {
    return outdated;
  }

  /** The records that this program cannot read, if that is the reason. */
  public Optional<Unreadable> unreadable() {
    return Optional.ofNullable(unreadable);
  }

  /** Whether the registry has left for another storage. */
  public boolean hasMoved() {
    return moved;
  }

  /** The form that an embedder gets. */
  public RecoveryException forEmbedder() {
    String message = String.valueOf(getMessage());
    return new RecoveryException(
        message, moved ? new RegistryMovedException(message) : getCause(), loss);
  }
}
