package io.registrar.jdbc.internal;

import io.registrar.spi.IncompatibleException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jdbi.v3.core.Handle;

/**
 * What differs between databases, for one URL. Sessions, fencing, lost replies, the lease, the
 * choice among hosts and all timeouts are built on it.
 *
 * <p>Implementations are thread-safe. Unless a method has a deadline it may block: its caller ends
 * it with {@link Connection#abort}. Connections are in auto-commit mode, and must be left so.
 *
 * <p>To add a database, implement this interface, with the statements that {@code Sql} lists and a
 * {@code SqlRecords}, in a package beside {@code internal.postgres} and {@code internal.mysql}.
 * Choose it by its URL in {@code JdbcOptions.readUrl}, and subclass the kit as {@code
 * MariaDbTckTest} does. {@code MariaDbTest} and {@code MariaDbFailoverTest} show what the kit
 * cannot cause.
 *
 * <p>Compare keys as bytes, not by a collation. Check what a failed statement leaves of its
 * transaction, what a suspended client keeps locked, whether others can see a commit before it is
 * durable, and what the driver's {@code abort} does.
 */
public interface Dialect {
  /** The whole URL. */
  DatabaseAddress address();

  /** One address per host, in the order to try them. */
  List<DatabaseAddress> hosts();

  /**
   * Logs in to this host and no other, within the deadline. The connection never reconnects. Its
   * {@code abort} ends any call at once, needs nothing from the server, and cancels nothing there.
   *
   * @param credentials {@code user} and {@code password}, if known; may be added to
   */
  Connection logIn(
      DatabaseAddress host, Properties credentials, RegistryName registry, Deadline deadline)
      throws SQLException;

  /**
   * Overrides the settings that could break the contract, and reports the others (rule 7.4).
   * Changes nothing outside the session: the server may be a replica.
   */
  ServerState setUp(Connection connection, DatabaseAddress host) throws SQLException;

  /**
   * Begins a new timeline on an {@linkplain ServerState#unclaimed unclaimed} server that has been
   * chosen as the primary. Idempotent. Most servers do that themselves, when they are promoted.
   */
  default ServerState claim(Connection connection, DatabaseAddress host) throws SQLException {
    return setUp(connection, host);
  }

  /**
   * Makes durable what the chosen primary recovered when it started. Called on each new connection
   * before its first use. Most servers do that themselves, before they let anybody in.
   */
  default void syncRecovered(Connection connection, ServerState server) throws SQLException {}

  /** Whether {@link #setUp} may give warnings, so that it is worth repeating at every host. */
  default boolean hasWarnings() {
    return false;
  }

  /** Whether an ordinary account can see the rights of others, for {@link #otherWriters}. */
  default boolean showsRights() {
    return false;
  }

  /** Warnings, with their remedy, about others who may write the tables. Changes nothing. */
  default List<String> otherWriters(Handle handle) throws SQLException {
    return List.of();
  }

  /** Refuses a pooler that shares sessions. Called at opening, with a source of new logins. */
  default void requireSessions(
      Connection connection, Connections logins, Watchdog watchdog, Deadline deadline)
      throws SQLException {}

  /** The statement after which the server gives up waiting for locks at about this time. */
  String limitStatements(long millis);

  /**
   * Creates the missing tables and checks the others. May run in several processes at once, and be
   * interrupted anywhere.
   *
   * @return the server's state afterwards
   */
  ServerState ensureTables(Handle handle, ServerState server, OptionSpelling spelling)
      throws SQLException, IncompatibleException;

  /** Whether a registry of this feature level allows newer tables than opening creates. */
  default boolean hasUpgrade(int level) {
    return false;
  }

  /** Migrates the tables, beside masters that use them. */
  default void upgrade(
      Handle handle, ServerState server, RegistryName registry, int level, OptionSpelling spelling)
      throws SQLException, StorageException {}

  String sql(Sql which);

  SqlRecords records(RegistryName registry);

  /** Empty where the system identifier is stored with the tables, and so moves with them. */
  default Optional<ServerReplacements> successions(RegistryName registry) {
    return Optional.empty();
  }

  /** Empty where the server frees the head from a suspended holder by itself (rule 3.4). */
  default Optional<HeadLockMonitor> headLockMonitor(Connections pool, Watchdog watchdog) {
    return Optional.empty();
  }

  /** Classifies a driver's exception. Standard class 08 also comes from the backend itself. */
  FailureKind kindOf(SQLException e);

  /** The exception to report for a failed statement: this one, or one that says what it means. */
  default SQLException explained(SQLException e) {
    return e;
  }

  /** Whether a commit that threw this has had no effect and never will. If in doubt, false. */
  boolean isRolledBack(SQLException e);

  /** The server's time, unless it runs on this machine. */
  default Optional<Instant> clockElsewhere(Handle handle) throws SQLException {
    return handle
        .select(sql(Sql.READ_CLOCK))
        .mapTo(Long.class)
        .findOne()
        .map(Instant::ofEpochMilli);
  }

  /** The statement that gives a user the rights to the tables; without a user, for any. */
  String grant(Optional<String> user);

  /** What keeps a user who replaces another from being locked out, as a clause. */
  String forChangingUsers();

  /** What the backend does about a failure. */
  enum FailureKind {
    /** The connection is of no more use, and a new one may be. */
    OUTAGE,
    /** The user, password or database is wrong. */
    LOGIN_REFUSED,
    NOT_PERMITTED,
    /** The server has found its data corrupted. */
    DAMAGE,
    OTHER
  }

  /** Gives connections, which the caller closes. */
  interface Connections {
    BoundedConnection get(Deadline deadline) throws SQLException;
  }

  /** Ends what blocks a connection's access to the head, until the guard is closed. */
  interface HeadLockMonitor {
    /** For a takeover, or the resolution of a commit. */
    Watchdog.Guard watch(BoundedConnection waiting, Deadline deadline) throws SQLException;

    /** For a commit, which need not end a holder that is busy. */
    Watchdog.Guard watchCommit(BoundedConnection waiting, Deadline deadline) throws SQLException;
  }
}
