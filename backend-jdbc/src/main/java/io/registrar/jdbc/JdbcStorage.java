package io.registrar.jdbc;

import io.registrar.internal.base.backend.ReplaceableServer;
import io.registrar.internal.base.thread.Mutex;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.HighWaterMark;
import io.registrar.jdbc.internal.connection.HostConnector;
import io.registrar.jdbc.internal.connection.JdbcSettings;
import io.registrar.jdbc.internal.connection.OpenRegistry;
import io.registrar.jdbc.internal.election.LeaseElection;
import io.registrar.jdbc.internal.session.JdbcFencing;
import io.registrar.jdbc.internal.session.JdbcSession;
import io.registrar.jdbc.internal.session.JdbcSnapshot;
import io.registrar.jdbc.internal.session.JournalPoller;
import io.registrar.jdbc.internal.session.PeriodicProbe;
import io.registrar.jdbc.internal.session.SessionSnapshot;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Election;
import io.registrar.spi.Floor;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Limits;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One registry in an SQL database. */
final class JdbcStorage
    implements Storage, MergedChanges, HeadLookup, ReplaceableServer, OpenRegistry {
  private static final Set<Capability> CAPABILITIES =
      Set.of(Capability.DURABLE, Capability.SHARED, Capability.ELECTION);

  /** Settings change and replicas are promoted, while no other login may be due for long. */
  private static final Duration SURVEY_PERIOD = Duration.ofSeconds(10);

  private final Mutex closing = new Mutex();
  private final Database database;
  private final Limits limits;
  private final RightsMonitor rights;
  private final HighWaterMark highWater;
  private final LeaseElection election;
  private final Set<Resource> resources = ConcurrentHashMap.newKeySet();
  private volatile @Nullable StorageException refusal;
  private volatile boolean closed;

  JdbcStorage(Database database, Limits limits, RightsMonitor rights) {
    this.rights = rights;
    this.limits = limits;
    this.database = database;
    this.highWater = new HighWaterMark(database.address());
    this.election = new LeaseElection(this);
    if (surveysHosts() || database.dialect().showsRights()) {
      resources.add(
          new PeriodicProbe("survey-" + database.registry(), SURVEY_PERIOD, this::survey)::end);
    }
  }

  private boolean surveysHosts() {
    return database.dialect().hasWarnings() || database.address().hosts().size() > 1;
  }

  private Duration survey() {
    if (surveysHosts()) {
      for (DatabaseAddress host : database.address().hosts()) {
        database.hosts().survey(host).ifPresent(database.system()::notice);
      }
    }
    rights.checkAgain();
    return SURVEY_PERIOD;
  }

  static JdbcStorage open(RegistryName registry, JdbcSettings settings, Duration timeout)
      throws StorageException {
    return new JdbcOpener(registry, settings, Deadline.after(timeout)).open();
  }

  @Override
  public Database database() {
    return database;
  }

  @Override
  public HighWaterMark highWater() {
    return highWater;
  }

  @Override
  public Limits limits() {
    return limits;
  }

  @Override
  public Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    requireOpen();
    Deadline deadline = Deadline.after(timeout);
    try {
      JdbcFencing jdbcFencing = new JdbcFencing(database, highWater.mark(), owner, floor);
      JdbcFencing.Taken taken = jdbcFencing.take(deadline);
      highWater.raise(taken.head());
      share(taken.head());
      try {
        SessionSnapshot snapshot = atFence(taken.head(), deadline);
        return track(new JdbcSession(this, taken, snapshot, floor.version()));
      } catch (SQLException | StorageException e) {
        taken.writer().abort();
        throw e;
      }
    } catch (SQLException e) {
      throw failed("acquire", deadline, e);
    } catch (DamagedException e) {
      recordFailure(e);
      throw e;
    }
  }

  /** The takeover came first, so a snapshot with the same epoch shows the state at the takeover. */
  private SessionSnapshot atFence(HeadRow fence, Deadline deadline)
      throws SQLException, StorageException {
    JdbcSnapshot snapshot = snapshot(deadline);
    if (snapshot.epoch() == fence.epoch()) {
      return snapshot;
    }
    snapshot.close();
    return new SessionSnapshot.Overtaken(fence, snapshot.epoch());
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    requireOpen();
    Deadline deadline = Deadline.after(timeout);
    try {
      return snapshot(deadline);
    } catch (SQLException e) {
      throw failed("read", deadline, e);
    } catch (DamagedException e) {
      recordFailure(e);
      throw e;
    }
  }

  @Override
  public Head readHead(Duration timeout) throws StorageException {
    requireOpen();
    Deadline deadline = Deadline.after(timeout);
    HighWaterMark.Mark least = highWater.mark();
    try (BoundedConnection connection = database.borrow(deadline)) {
      return share(least.require(connection.query(deadline, database::head)));
    } catch (SQLException e) {
      throw failed("read", deadline, e);
    } catch (DamagedException e) {
      recordFailure(e);
      throw e;
    }
  }

  /** Tells the feeds, because a current read or a takeover waits until they reach this head. */
  private Head share(HeadRow row) {
    Head head = new Head(row.version(), row.epoch(), row.header());
    resources.forEach(resource -> resource.onHead(head));
    return head;
  }

  private JdbcSnapshot snapshot(Deadline deadline) throws SQLException, StorageException {
    HighWaterMark.Mark least = highWater.mark();
    BoundedConnection connection = database.borrow(deadline);
    try {
      HeadRow head =
          connection.query(
              deadline,
              handle -> {
                handle.execute(database.dialect().sql(Sql.BEGIN_SNAPSHOT));
                return least.require(database.head(handle));
              });
      return track(new JdbcSnapshot(head, connection, database, deadline.length(), this::untrack));
    } catch (SQLException | StorageException e) {
      connection.abort();
      connection.close();
      throw e;
    }
  }

  @Override
  public Election election() throws StorageException {
    requireOpen();
    return election;
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    throw new NotSupportedException("the registry in an SQL database has no change feed");
  }

  @Override
  public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
    requireOpen();
    return track(new JournalPoller(this, afterVersion));
  }

  @Override
  public void upgrade(int level, Duration timeout) throws StorageException {
    requireOpen();
    Dialect dialect = database.dialect();
    if (!dialect.hasUpgrade(level)) {
      return; // opening always creates the first version
    }
    OptionSpelling spelling = database.settings().spelling();
    Deadline deadline = Deadline.after(timeout);
    try {
      HostConnector.Login login = database.logIn(deadline);
      try (BoundedConnection connection = database.bound(login)) {
        connection.query(
            deadline,
            handle -> {
              dialect.upgrade(handle, login.server(), database.registry(), level, spelling);
              return true;
            });
      }
    } catch (SQLException e) {
      throw failed("upgrade the tables", deadline, e);
    }
  }

  @Override
  public boolean acceptSystem(long old, long next, Duration timeout) throws StorageException {
    requireOpen();
    Deadline deadline = Deadline.after(timeout);
    try {
      return new SystemAcceptance(database, old, next, deadline).record();
    } catch (SQLException e) {
      throw failed("accept the system", deadline, e);
    }
  }

  @Override
  public Optional<Instant> clockElsewhere(Duration timeout) throws StorageException {
    requireOpen();
    Deadline deadline = Deadline.after(timeout);
    try (BoundedConnection connection = database.borrow(deadline)) {
      return connection.query(deadline, database.dialect()::clockElsewhere);
    } catch (SQLException e) {
      throw failed("read the server's clock", deadline, e);
    }
  }

  @Override
  public Map<String, Long> gauges() {
    return database.system().gauges();
  }

  @Override
  public List<String> warnings() {
    return Stream.concat(database.hosts().warnings().stream(), rights.warnings().stream()).toList();
  }

  @Override
  public Map<String, Long> toRemember() {
    return database.system().toRemember();
  }

  @Override
  public void recall(Map<String, Long> remembered) {
    database.system().recall(remembered);
  }

  @Override
  public void recordFailure(StorageException e) {
    if (e instanceof DamagedException || e instanceof IncompatibleException) {
      refusal = e;
    }
  }

  @Override
  public void untrack(Resource resource) {
    resources.remove(resource);
  }

  @Override
  public <R extends Resource> R track(R resource) throws ClosedException {
    resources.add(resource);
    if (closed) {
      resource.close();
      throw closed();
    }
    return resource;
  }

  @Override
  public StorageException failed(String tried, Deadline within, SQLException e) {
    return closed ? closed() : SqlFailures.of(tried, database.address(), within, e);
  }

  @Override
  public void requireOpen() throws StorageException {
    StorageException earlier = refusal;
    if (closed) {
      throw closed();
    } else if (earlier instanceof DamagedException) {
      throw new DamagedException(String.valueOf(earlier.getMessage()), earlier);
    } else if (earlier != null) {
      throw new IncompatibleException(String.valueOf(earlier.getMessage()), earlier);
    }
  }

  private ClosedException closed() {
    return new ClosedException(
        "the registry " + database.registry() + " at " + database.address() + " was closed");
  }

  @Override
  public void close() {
    try (Mutex held = closing.hold()) {
      if (closed) {
        return;
      }
      closed = true;
      election.close();
      List.copyOf(resources).forEach(Resource::close);
      database.close();
    }
  }
}
