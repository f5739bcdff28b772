package io.registrar.jdbc.internal.connection;

import io.registrar.internal.base.backend.DamageAdvice;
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
public final class Database implements AutoCloseable {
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

  public Database(RegistryName registry, JdbcSettings settings) {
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

  public RegistryName registry() {
    return registry;
  }

  public JdbcSettings settings() {
    return settings;
  }

  public DatabaseAddress address() {
    return settings.address();
  }

  public Watchdog watchdog() {
    return watchdog;
  }

  public ServerIdentityGuard system() {
    return system;
  }

  public HostConnector hosts() {
    return hosts;
  }

  public HeadTable heads() {
    return heads;
  }

  public SqlRecords records() {
    return records;
  }

  public Dialect dialect() {
    return address().dialect();
  }

  /** Frees the head for a takeover or commit resolution, until the guard is closed. */
  public Watchdog.Guard watchHead(BoundedConnection waiting, Deadline deadline)
      throws SQLException {
    return headLockMonitor.isPresent() ? headLockMonitor.get().watch(waiting, deadline) : () -> {};
  }

  /** Frees the head for a commit, until the guard is closed. */
  Watchdog.Guard watchCommit(BoundedConnection waiting, Deadline deadline) throws SQLException {
    return headLockMonitor.isPresent()
        ? headLockMonitor.get().watchCommit(waiting, deadline)
        : () -> {};
  }

  public BoundedConnection bound(HostConnector.Login login) {
    return new BoundedConnection(login.connection(), dialect(), watchdog);
  }

  /**
   * Reads the head.
   *
   * @throws DamagedException if there is none any more
   */
  public HeadRow head(Handle handle) throws DamagedException {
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
  public HostConnector.Login logIn(Deadline deadline) throws SQLException {
    return primary.connect(deadline);
  }

  /** Opens a dedicated write connection, which the caller must close. */
  public WriteConnection writer(Deadline deadline) throws SQLException {
    return new WriteConnection(primary.connect(deadline), this);
  }

  /** Borrows a pooled connection; closing it returns it. */
  public BoundedConnection borrow(Deadline deadline) throws SQLException {
    return pool.borrow(deadline);
  }

  /** On MariaDB and MySQL, a session does not get the rights that are granted after its login. */
  public void renewPool() {
    pool.renew();
  }

  @Override
  public void close() {
    pool.close();
    watchdog.close();
  }
}
