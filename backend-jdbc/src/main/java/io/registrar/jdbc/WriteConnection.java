package io.registrar.jdbc;

import io.registrar.spi.Batch;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection that a session writes on, with its statement prepared. One thread drives it. */
final class WriteConnection {
  private static final Logger LOG = LoggerFactory.getLogger(WriteConnection.class);

  private final BoundedConnection connection;
  private final ServerState server;
  private final ServerIdentityGuard system;
  private final CommitStatement commit;
  private final HeadLock headLock;

  WriteConnection(HostConnector.LoggedIn loggedIn, Database database) throws SQLException {
    Connection raw = loggedIn.connection();
    server = loggedIn.server();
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

  /** Commits; an exception leaves the outcome open, unless the server says that it undid it. */
  boolean commit(Batch batch, HeadRow known, long next, Deadline deadline) throws SQLException {
    try (Watchdog.Guard guard = headLock.watchCommit(connection, deadline)) {
      return connection.call(deadline, raw -> commit.run(batch, known, next));
    }
  }

  /** Whether nothing can be written here any more: a server that was replaced counts as gone. */
  boolean isClosed() {
    return connection.isClosed() || system.isReplaced(server);
  }

  /** Ends the connection, whatever is going on there. */
  void abort() {
    connection.abort();
  }

  /** Takes leave of the server; idempotent. */
  void close() {
    try (BoundedConnection ended = connection;
        CommitStatement statement = commit) {
      LOG.debug("a writing connection is closed");
    } catch (SQLException e) {
      LOG.debug("a writing connection ended: {}", e.getMessage());
    }
  }
}
