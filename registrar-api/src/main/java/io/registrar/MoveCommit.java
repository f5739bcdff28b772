package io.registrar;

import io.registrar.spi.StorageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A registry's last commit: it says where the registry has moved to.
 *
 * @param note where that is, for people
 * @param successor where that is, for programs
 * @param arrival makes the registry active there
 */
record MoveCommit(String note, RegistrySuccessor successor, Arrival arrival) {
  private static final Logger LOG = LoggerFactory.getLogger(MoveCommit.class);

  /** Runs right after the commit, before callers are notified. */
  @FunctionalInterface
  interface Arrival {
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
  Termination arrive(long version, CommitLoop.Owner owner) {
    String moved = "the registry has moved " + note;
    try {
      arrival.at(version);
      owner.moved(successor);
      LOG.info("{}; its registrar ends", moved);
      return SessionFailure.moved(moved);
    } catch (StorageException e) {
      String broken = moved + ", and could not be made active there: begin the move again";
      LOG.error("{}", broken, e);
      return SessionFailure.moved(broken + " (" + e.getMessage() + ")");
    }
  }
}
