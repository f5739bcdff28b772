package io.registrar.jdbc;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.GrowingPause;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.ServerState;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.HeadTable;
import io.registrar.jdbc.internal.connection.HostConnector;
import io.registrar.jdbc.internal.connection.JdbcSettings;
import io.registrar.spi.DamagedException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a registry: checks the server, creates what is missing, and reads the head. While no server
 * is usable, for example during a failover, it retries until the deadline.
 */
final class JdbcOpener {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcOpener.class);

  private final RegistryName registry;
  private final JdbcSettings settings;
  private final Deadline deadline;

  JdbcOpener(RegistryName registry, JdbcSettings settings, Deadline deadline) {
    this.registry = registry;
    this.settings = settings;
    this.deadline = deadline;
  }

  JdbcStorage open() throws StorageException {
    Database database = new Database(registry, settings);
    RightsMonitor rights = new RightsMonitor(database);
    try {
      DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
      GrowingPause pause = GrowingPause.forTakeover();
      @Nullable SQLException earlier = null;
      while (true) {
        try {
          return new JdbcStorage(database, prepare(database, rights).limits(), rights);
        } catch (SQLException e) {
          boolean outage = isOutage(e);
          boolean late = !deadline.leaves(GrowingPause.FIRST);
          if (!outage || late || Thread.currentThread().isInterrupted()) {
            // An attempt that ran out of time does not explain the earlier failures.
            boolean cutShort = deadline.hasPassed() || (late && outage);
            SQLException reported = earlier != null && cutShort ? earlier : e;
            throw SqlFailures.ofOpening(settings.address(), deadline, reported);
          }
          warning.warn(
              settings.address()
                  + " cannot be opened yet; trying for another "
                  + deadline.left().toSeconds()
                  + " s",
              SqlFailures.reason(e));
          earlier = e;
        }
        // The last attempt needs some time too.
        long most = deadline.left().minus(GrowingPause.FIRST).toNanos();
        LockSupport.parkNanos(Math.min(pause.next().toNanos(), most));
      }
    } catch (StorageException | RuntimeException | Error e) {
      database.close();
      throw e;
    }
  }

  /** With a single host, an untrusted certificate suggests a wrong setting, not a failover. */
  private boolean isOutage(SQLException e) {
    boolean mistaken =
        SqlFailures.isUntrustedCertificate(e) && settings.address().hosts().size() == 1;
    return SqlFailures.isOutage(settings.address().dialect(), e) && !mistaken;
  }

  private ServerState prepare(Database database, RightsMonitor rights)
      throws SQLException, StorageException {
    HostConnector.Login login = database.logIn(deadline);
    Dialect dialect = database.dialect();
    try (BoundedConnection connection = database.bound(login)) {
      dialect.requireSessions(
          login.connection(),
          within -> database.bound(database.logIn(within)),
          database.watchdog(),
          deadline);
      ServerState server =
          connection.query(
              deadline,
              handle -> dialect.ensureTables(handle, login.server(), settings.spelling()));
      HeadRow head = connection.query(deadline, handle -> head(database.heads(), handle, server));
      database.system().expect(head, server);
      rights.checkAtOpening(connection, deadline);
      return server;
    } catch (SQLException e) {
      if (dialect.kindOf(e) == Dialect.FailureKind.NOT_PERMITTED) {
        String message = "opening " + settings.address() + " is refused: " + SqlFailures.reason(e);
        throw SqlFailures.notPermitted(message, dialect, Optional.of(login.server().user()), e);
      }
      throw e;
    }
  }

  private HeadRow head(HeadTable heads, Handle handle, ServerState server) throws DamagedException {
    Optional<HeadRow> found = heads.read(handle);
    if (found.isEmpty()) {
      heads.create(handle, server);
      found = heads.read(handle);
    }
    return found.orElseThrow(
        () ->
            new DamagedException(
                DamageAdvice.backup(
                    "the tables at "
                        + settings.address()
                        + " hold records of this registry, and registrar_head has no row for it:"
                        + " refusing to create a registry over them")));
  }
}
