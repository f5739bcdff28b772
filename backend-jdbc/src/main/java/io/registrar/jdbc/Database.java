package io.registrar.jdbc;

import io.registrar.internal.DamageAdvice;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.SqlRecords;
import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.DamagedException;
import io.registrar.spi.RegistryName;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** The source of all connections to one registry's database. Thread-safe. */
final class Database implements AutoCloseable {
  private final RegistryName registry;
  private final JdbcSettings settings;
  private final Watchdog watchdog;
  private final ServerIdentityGuard system;
  private final HostConnector hosts;
  private final Primary primary;
  private final ReadPool pool;
  private final HeadTable heads;
  private final SqlRecords records;
  private final Optional<Dialect.HeadLockMonitor> headLockMonitor;

  Database(RegistryName registry, JdbcSettings settings) {
    this.registry = registry;
    this.settings = settings;
    watchdog = new Watchdog(registry.text());
    system =
        new ServerIdentityGuard(
            registry.text(),
            settings.acceptedSystem(),
            settings.spelling(),
            dialect().successions(registry));
    hosts = new HostConnector(registry, settings, watchdog, system);
    primary = new Primary(settings, hosts, system);
    pool = new ReadPool(registry, primary, watchdog, settings);
    heads = new HeadTable(dialect(), registry);
    records = dialect().records(registry);
    headLockMonitor = dialect().headLockMonitor(pool::borrow, watchdog);
  }

  RegistryName registry() {
    return registry;
  }

  JdbcSettings settings() {
    return settings;
  }

  DatabaseAddress address() {
    return settings.address();
  }

  Watchdog watchdog() {
    return watchdog;
  }

  ServerIdentityGuard system() {
    return system;
  }

  HostConnector hosts() {
    return hosts;
  }

  HeadTable heads() {
    return heads;
  }

  SqlRecords records() {
    return records;
  }

  Dialect dialect() {
    return address().dialect();
  }

  /** Frees the head for a takeover or commit resolution, until the guard is closed. */
  Watchdog.Guard watchHead(BoundedConnection waiting, Deadline deadline) throws SQLException {
    return headLockMonitor.isPresent() ? headLockMonitor.get().watch(waiting, deadline) : () -> {};
  }

  /** Frees the head for a commit, until the guard is closed. */
  Watchdog.Guard watchCommit(BoundedConnection waiting, Deadline deadline) throws SQLException {
    return headLockMonitor.isPresent()
        ? headLockMonitor.get().watchCommit(waiting, deadline)
        : () -> {};
  }

  BoundedConnection bound(HostConnector.Login login) {
    return new BoundedConnection(login.connection(), dialect(), watchdog);
  }

  /**
   * Reads the head.
   *
   * @throws DamagedException if there is none any more
   */
  HeadRow head(Handle handle) throws DamagedException {
    return heads
        .read(handle)
        .orElseThrow(
            () ->
                new DamagedException(
                    DamageAdvice.backup(
                        "the registry "
                            + registry
                            + " at "
                            + address()
                            + " has lost its row in registrar_head")));
  }

  /** Opens a dedicated connection, which the caller must close. */
  HostConnector.Login logIn(Deadline deadline) throws SQLException {
    return primary.connect(deadline);
  }

  /** Opens a dedicated write connection, which the caller must close. */
  WriteConnection writer(Deadline deadline) throws SQLException {
    return new WriteConnection(primary.connect(deadline), this);
  }

  /** Borrows a pooled connection; closing it returns it. */
  BoundedConnection borrow(Deadline deadline) throws SQLException {
    return pool.borrow(deadline);
  }

  /** On MariaDB and MySQL, a session does not get the rights that are granted after its login. */
  void renewPool() {
    pool.renew();
  }

  @Override
  public void close() {
    pool.close();
    watchdog.close();
  }
}
