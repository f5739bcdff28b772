package io.registrar.internal.registrar.edit;

import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.spi.StorageException;

/**
 * The final commit in a move's source storage, which points to the target.
 *
 * @param note the target's location, human-readable
 * @param successor the target's identity, machine-readable
 * @param activation activates the registry in the target
 */
public record MoveCommit(String note, RegistrySuccessor successor, Activation activation) {
  /** Runs right after the commit, before callers are notified. */
  @FunctionalInterface
  public interface Activation {
    /**
     * @param version of the last commit
     */
    void at(long version) throws StorageException;
  }
}
