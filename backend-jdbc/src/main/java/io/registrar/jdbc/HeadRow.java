package io.registrar.jdbc;

import io.registrar.spi.Header;

/**
 * A registry's head row: the current writer's epoch and the last commit.
 *
 * @param epoch of the latest acquire
 * @param version of the latest commit
 * @param commitGuard the column {@code fence}. A commit names the value it knows, so raising it
 *     rejects commits of the same epoch that are still in flight. Sessions are fenced by the epoch,
 *     not by this
 * @param header of the latest commit
 * @param systemId the server it was last written on; 0 if that is not known
 * @param timeline that server's timeline; 0 if that is not known
 */
record HeadRow(
    long epoch, long version, long commitGuard, Header header, long systemId, int timeline) {
  /** Whether this head has reached the given epoch and version. */
  boolean isAtLeast(long otherEpoch, long otherVersion) {
    return epoch >= otherEpoch && version >= otherVersion;
  }

  @Override
  public String toString() {
    return "epoch " + epoch + ", version " + version;
  }
}
