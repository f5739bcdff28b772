package io.registrar.jdbc.internal.connection;

import io.registrar.internal.base.message.Causes;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.Batch;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection that a session writes on, with its statement prepared. Used by one thread. */
public final class WriteConnection {
  private static final Logger LOG = LoggerFactory.getLogger(WriteConnection.class);

  private final BoundedConnection connection;
  private final ServerState server;
  private final ServerIdentityGuard system;
  private final SqlRecords.Commits commit;
  private final Database database;

  WriteConnection(HostConnector.Login login, Database database) throws SQLException {
    server = login.server();
    system = database.system();
    connection = database.bound(login);
    commit = database.records().commits(login.connection(), server);
    this.database = database;
  }

  public BoundedConnection connection() {
    return connection;
  }

  public ServerState server() {
    return server;
  }

  /** Commits. After an exception the outcome is unknown, unless the server reports a rollback. */
  public boolean commit(Batch batch, HeadRow known, long next, Deadline deadline)
      throws SQLException {
    try (Watchdog.Guard guard = database.watchCommit(connection, deadline)) {
      return connection.call(deadline, raw -> commit.run(batch, known, next));
    }
  }

  /** Whether the connection is closed or its server has been replaced. */
  public boolean isClosed() {
    return connection.isClosed() || system.isReplaced(server);
  }

  /** Aborts the connection, even during a call. */
  public void abort() {
    connection.abort();
  }

  /** Closes the connection gracefully. Idempotent. */
  public void close() {
    try (BoundedConnection ended = connection;
        SqlRecords.Commits statement = commit) {
      // Both close, even if one fails.
    } catch (SQLException e) {
      LOG.debug("closing a write connection failed: {}", Causes.message(e));
    }
  }
}
