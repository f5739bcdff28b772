package io.registrar.jdbc.internal.session;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.HeadTable;
import io.registrar.jdbc.internal.connection.WriteConnection;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jdbi.v3.core.Handle;

/**
 * Resolves a commit whose reply was lost (rule 5.2). A read cannot prove that it had no effect,
 * because it may still be in flight. So the head's commit guard is raised first, on a new
 * connection, which makes a delayed commit fail its condition.
 */
final class JdbcCommitResolver {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Database database;
  private final HeadRow known;
  private final long next;
  private final SQLException lost;

  /**
   * @param known the head that the commit expected
   * @param next the commit's version
   * @param lost the failure that lost the reply
   */
  JdbcCommitResolver(Database database, HeadRow known, long next, SQLException lost) {
    this.database = database;
    this.known = known;
    this.next = next;
    this.lost = lost;
  }

  /**
   * The result of the resolution.
   *
   * @param head the head after the resolution
   * @param writer a new connection for the session, if the epoch is still current
   */
  record Resolution(HeadRow head, Optional<WriteConnection> writer) {}

  /**
   * Retries until the deadline, because the server may be restarting.
   *
   * @return the head: at the commit's version if it took effect, else at the previous version
   * @throws CommitUnknownException if the outcome could not be determined
   * @throws FencedException if the commit had no effect, and the epoch is over
   * @throws DamagedException if the head is gone, or was set back to before the commit
   */
  Resolution resolve(Deadline deadline) throws StorageException {
    boolean interrupted = false;
    SQLException last = lost;
    try {
      while (!deadline.hasPassed()) {
        interrupted |= Thread.interrupted();
        try {
          return attempt(deadline);
        } catch (SQLException e) {
          last = e;
        }
        LockSupport.parkNanos(Math.min(PAUSE_NANOS, deadline.left().toNanos()));
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    if (last != lost) {
      last.addSuppressed(lost);
    }
    throw new CommitUnknownException(
        "version "
            + next
            + " of epoch "
            + known.epoch()
            + " was sent to "
            + database.address()
            + ", the answer was lost ("
            + SqlFailures.reason(lost)
            + "), and the outcome could not be determined in time: "
            + SqlFailures.reason(last),
        last);
  }

  private Resolution attempt(Deadline deadline) throws SQLException, StorageException {
    WriteConnection writer = database.writer(deadline);
    boolean kept = false;
    try (Watchdog.Guard guard = database.watchHead(writer.connection(), deadline)) {
      Resolution resolution =
          writer.connection().query(deadline, handle -> raiseGuard(handle, writer));
      kept = resolution.writer().isPresent();
      return resolution;
    } finally {
      if (!kept) {
        writer.abort();
      }
    }
  }

  private Resolution raiseGuard(Handle handle, WriteConnection writer) throws StorageException {
    Optional<HeadRow> moved =
        database
            .heads()
            .raiseGuard(handle, known.epoch(), known.commitGuard() + 1, writer.server());
    if (moved.isEmpty()) {
      return overtaken(handle);
    }
    long version = moved.get().version();
    if (version != next && version != known.version()) {
      throw unexpected(version, moved.get());
    }
    return new Resolution(moved.get(), Optional.of(writer));
  }

  /** A later epoch has fenced any delayed commit. The epoch history shows our last version. */
  private Resolution overtaken(Handle handle) throws StorageException {
    Optional<Long> end = database.heads().versionAtNextEpoch(handle, known.epoch());
    // Read second, so that it shows every takeover that had shortened the history.
    HeadRow head = database.head(handle);
    if (head.epoch() < known.epoch()) {
      throw neither(head);
    }
    // A later epoch's row can prove that nothing was committed, but not who made a commit.
    boolean complete = HeadTable.retainsAllAfter(known.epoch(), head);
    if (end.isEmpty() || (!complete && end.get() > known.version())) {
      throw new CommitUnknownException(
          "epoch "
              + known.epoch()
              + " was fenced by epoch "
              + head.epoch()
              + " while version "
              + next
              + " was in flight, and the epoch history no longer shows its last version",
          lost);
    }
    if (end.get() == known.version()) {
      throw new FencedException(
          "epoch "
              + known.epoch()
              + " was fenced by epoch "
              + head.epoch()
              + " at "
              + database.address(),
          lost);
    }
    if (end.get() != next) {
      throw unexpected(end.get(), head);
    }
    return new Resolution(head, Optional.empty());
  }

  /** Damage says "no effect" (rule 5.1), but a later version may well contain the commit. */
  private StorageException unexpected(long version, HeadRow head) {
    DamagedException damage = neither(head);
    return version < known.version()
        ? damage
        : new CommitUnknownException(
            "the answer to a commit was lost, and " + damage.getMessage(), damage);
  }

  private DamagedException neither(HeadRow head) {
    return new DamagedException(
        DamageAdvice.restart(
            "the head at "
                + database.address()
                + " is at "
                + head
                + ", which is neither before nor after version "
                + next
                + " of epoch "
                + known.epoch()
                + ": it was set back, or changed by something else"),
        lost);
  }
}
