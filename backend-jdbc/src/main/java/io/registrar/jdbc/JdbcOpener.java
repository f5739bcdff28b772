package io.registrar.jdbc;

import io.registrar.spi.DamagedException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a registry: looks at the server, makes what is missing, and finds the head. While no server
 * can be used, as in the middle of a failover, it tries again until its time is over.
 */
final class JdbcOpener {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcOpener.class);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final RegistryName registry;
  private final JdbcSettings settings;
  private final Deadline deadline;

  JdbcOpener(RegistryName registry, JdbcSettings settings, Deadline deadline) {
    this.registry = registry;
    this.settings = settings;
    this.deadline = deadline;
  }

  Database open() throws StorageException {
    Database database = new Database(registry, settings);
    try {
      @Nullable SQLException earlier = null;
      while (true) {
        try {
          prepare(database);
          return database;
        } catch (SQLException failure) {
          SQLException e = PoolerProbe.explained(failure);
          if (!mayPass(e)) {
            // An attempt that had no time left says nothing of why the others had failed.
            SQLException telling = earlier != null && deadline.hasPassed() ? earlier : e;
            throw SqlFailures.ofOpening(settings.address(), deadline, telling);
          }
          if (earlier == null) {
            LOG.warn(
                "{} cannot be opened yet; trying for another {} s: {}",
                settings.address(),
                deadline.left().toSeconds(),
                SqlFailures.reason(e));
          }
          earlier = e;
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    } catch (StorageException | RuntimeException | Error e) {
      database.close();
      throw e;
    }
  }

  /**
   * A standby that is the only host given, or its certificate if that is not trusted, is a mistake
   * sooner than a failover.
   */
  private boolean mayPass(SQLException e) {
    boolean wrong =
        e instanceof UnfitServerException unfit
                && unfit.reason() == UnfitServerException.Reason.NOT_PRIMARY
            || SqlFailures.isDistrust(e);
    boolean mistaken = wrong && settings.address().hosts().size() == 1;
    return SqlFailures.isOutage(e)
        && !mistaken
        && deadline.left().toNanos() > PAUSE_NANOS
        && !Thread.currentThread().isInterrupted();
  }

  private void prepare(Database database) throws SQLException, StorageException {
    HostConnector.LoggedIn loggedIn = database.logIn(deadline);
    ServerState server = loggedIn.server();
    Schema schema = new Schema(server, settings);
    try (BoundedConnection connection =
        new BoundedConnection(loggedIn.connection(), database.watchdog())) {
      PoolerProbe.requireSessions(loggedIn.connection(), database, deadline);
      HeadRow head =
          connection.query(
              deadline,
              handle -> {
                schema.ensure(handle);
                return head(database.heads(), handle, server);
              });
      database.system().expect(head, server);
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
                "the tables at "
                    + settings.address()
                    + " hold records of this registry, and registrar_head has no row for it: nothing"
                    + " is begun over them; restore the database from a backup"));
  }
}
