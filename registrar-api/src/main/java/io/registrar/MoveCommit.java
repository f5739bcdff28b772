package io.registrar;

import io.registrar.spi.StorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The final commit in a move's source storage, which points to the target.
 *
 * @param note the target's location, human-readable
 * @param successor the target's identity, machine-readable
 * @param activation activates the registry in the target
 */
record MoveCommit(String note, RegistrySuccessor successor, Activation activation) {
  private static final Logger LOG = LoggerFactory.getLogger(MoveCommit.class);

  /** Runs right after the commit, before callers are notified. */
  @FunctionalInterface
  interface Activation {
    /**
     * @param version of the last commit
     */
    void at(long version) throws StorageException;
  }

  /**
   * Activates the target and returns the registrar's termination.
   *
   * @param version of the last commit
   */
  Termination activateTarget(long version, Committer.Owner owner) {
    String moved = "the registry has moved " + note;
    try {
      activation.at(version);
      owner.moved(successor);
      LOG.info("{}; its registrar is terminating", moved);
      return SessionFailure.moved(moved);
    } catch (StorageException e) {
      String broken = moved + ", but could not be activated there: run the move again";
      LOG.error("{}", broken, e);
      return SessionFailure.moved(broken + " (" + e.getMessage() + ")");
    }
  }
}
