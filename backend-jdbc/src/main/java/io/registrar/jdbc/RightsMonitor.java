package io.registrar.jdbc;

import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.ServerWarnings;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the warning about other roles that may write the tables. A check that fails leaves the last
 * finding in place, and fails nothing else. Thread-safe.
 */
final class RightsMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(RightsMonitor.class);

  /** The most that a check may add to an opening. */
  private static final Duration AT_OPENING = Duration.ofSeconds(1);

  private final Database database;
  private final ServerWarnings warnings = new ServerWarnings();

  RightsMonitor(Database database) {
    this.database = database;
  }

  /** A command that opens the storage cannot wait for the next check. May close the connection. */
  void checkAtOpening(BoundedConnection connection, Deadline opening) {
    check(connection, opening.atMost(AT_OPENING).atMost(opening.left().dividedBy(2)));
  }

  /** Uses a connection of its own, so that no read, commit or renewal waits for it. */
  void checkAgain() {
    if (!database.dialect().showsRights()) {
      return;
    }
    Deadline deadline = Deadline.after(database.settings().connectTimeout().multipliedBy(2));
    try (BoundedConnection connection = database.bound(database.logIn(deadline))) {
      check(connection, deadline);
    } catch (SQLException | RuntimeException e) {
      failed(e);
    }
  }

  private void check(BoundedConnection connection, Deadline deadline) {
    if (!database.dialect().showsRights()) {
      return;
    }
    try {
      warnings.found(
          database.address(), connection.query(deadline, database.dialect()::otherWriters));
    } catch (SQLException | RuntimeException e) {
      failed(e);
    }
  }

  private void failed(Exception e) {
    LOG.debug("the rights at {} cannot be read: {}", database.address(), SqlFailures.reason(e));
  }

  List<String> warnings() {
    return warnings.all();
  }
}
