package io.registrar.jdbc.internal;

import io.registrar.spi.Header;
import java.sql.ResultSet;
import java.sql.SQLException;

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
public record HeadRow(
    long epoch, long version, long commitGuard, Header header, long systemId, int timeline) {
  /** Reads the columns of {@code registrar_head}. */
  public static HeadRow of(ResultSet row) throws SQLException {
    return new HeadRow(
        row.getLong("epoch"),
        row.getLong("version"),
        row.getLong("fence"),
        Header.of(row.getBytes("header")),
        row.getLong("system_id"),
        row.getInt("timeline"));
  }

  /** As {@link #of}, but fails unless the column {@code durable} is true. */
  public static HeadRow durable(ResultSet row) throws SQLException {
    if (!row.getBoolean("durable")) {
      throw new SQLException(
          "the database server ended the wait for the last commit to become durable, as a timeout or a KILL QUERY does; try again, and check the server's disk and replicas if this recurs");
    }
    return of(row);
  }

  /** Whether this head has reached the given epoch and version. */
  public boolean isAtLeast(long otherEpoch, long otherVersion) {
    return epoch >= otherEpoch && version >= otherVersion;
  }

  @Override
  public String toString() {
    return "epoch " + epoch + ", version " + version;
  }
}
