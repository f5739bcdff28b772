package io.registrar;

import io.registrar.spi.StorageException;
import java.util.Optional;

/**
 * [For embedders] Why a registrar has terminated. Termination is permanent.
 *
 * @param reason the category
 * @param explanation a human-readable sentence
 * @param cause the storage's exception, if it caused the termination
 */
public record Termination(Reason reason, String explanation, Optional<StorageException> cause) {
  /** The category of a termination. */
  public enum Reason {
    /** {@link Registrar#close} was called. */
    CLOSED,
    /** Another leader has taken over. */
    FENCED,
    /** It cannot be known whether the last commit took effect. */
    OUTCOME_UNKNOWN,
    /** The storage is unusable: damaged, incompatible, or closed while in use. */
    STORAGE_FAILED,
    /**
     * A bug in the registrar or in an operation, which should be reported; or an operation has
     * passed the {@linkplain RegistrarOptions.Builder#operationLimit limit}.
     */
    FAULT
  }
}
