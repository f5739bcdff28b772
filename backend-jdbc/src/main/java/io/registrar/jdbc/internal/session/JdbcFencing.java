package io.registrar.jdbc.internal.session;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.HighWaterMark;
import io.registrar.jdbc.internal.connection.WriteConnection;
import io.registrar.spi.Floor;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Raises the epoch, and so fences every earlier session (rules 3.1 and 3.4). */
public final class JdbcFencing {
  private final Database database;
  private final HighWaterMark.Mark least;
  private final String owner;
  private final Floor floor;

  /**
   * @param least the lower bound for the head
   */
  public JdbcFencing(Database database, HighWaterMark.Mark least, String owner, Floor floor) {
    this.database = database;
    this.least = least;
    this.owner = owner;
    this.floor = floor;
  }

  /**
   * A successful takeover.
   *
   * @param head the resulting head
   * @param writer the write connection, now owned by the caller
   */
  public record Taken(HeadRow head, WriteConnection writer) {}

  public Taken take(Deadline deadline) throws SQLException, StorageException {
    WriteConnection writer = database.writer(deadline);
    boolean taken = false;
    try (Watchdog.Guard guard = database.watchHead(writer.connection(), deadline)) {
      HeadRow head =
          writer.connection().query(deadline, handle -> raise(handle, writer.server(), deadline));
      taken = true;
      return new Taken(head, writer);
    } finally {
      if (!taken) {
        writer.abort();
      }
    }
  }

  private HeadRow raise(Handle handle, ServerState server, Deadline deadline)
      throws SQLException, StorageException {
    while (!deadline.hasPassed()) {
      HeadRow seen = least.require(database.head(handle));
      long epoch = Math.max(seen.epoch(), floor.epoch()) + 1;
      Optional<HeadRow> head = database.heads().take(handle, seen, epoch, owner, server);
      if (head.isPresent()) {
        return head.get();
      }
    }
    throw new SQLTimeoutException("every attempt lost to a concurrent takeover");
  }
}
