package io.registrar.jdbc;

import io.registrar.spi.Batch;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection that a session writes on, with its statement prepared. Used by one thread. */
final class WriteConnection {
  private static final Logger LOG = LoggerFactory.getLogger(WriteConnection.class);

  private final BoundedConnection connection;
  private final ServerState server;
  private final ServerIdentityGuard system;
  private final CommitStatement commit;
  private final HeadLock headLock;

  WriteConnection(HostConnector.Login login, Database database) throws SQLException {
    Connection raw = login.connection();
    server = login.server();
    system = database.system();
    connection = new BoundedConnection(raw, database.watchdog());
    commit = new CommitStatement(raw, database.registry(), server.timeline());
    headLock = database.headLock();
  }

  BoundedConnection connection() {
    return connection;
  }

  ServerState server() {
    return server;
  }

  /** Commits. After an exception the outcome is unknown, unless the server reports a rollback. */
  boolean commit(Batch batch, HeadRow known, long next, Deadline deadline) throws SQLException {
    try (Watchdog.Guard guard = headLock.watchCommit(connection, deadline)) {
      return connection.call(deadline, raw -> commit.run(batch, known, next));
    }
  }

  /** Whether the connection is closed or its server has been replaced. */
  boolean isClosed() {
    return connection.isClosed() || system.isReplaced(server);
  }

  /** Aborts the connection, even during a call. */
  void abort() {
    connection.abort();
  }

  /** Closes the connection gracefully. Idempotent. */
  void close() {
    try (BoundedConnection ended = connection;
        CommitStatement statement = commit) {
      LOG.debug("closing a write connection");
    } catch (SQLException e) {
      LOG.debug("closing a write connection failed: {}", e.getMessage());
    }
  }
}
