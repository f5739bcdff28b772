package io.registrar.jdbc;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.sql.SqlServer;
import io.registrar.spi.Candidate;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A new database of any dialect, for a test of the lease. */
public record LeaseSite(SqlServer server, String name) {
  public static final String ENGINES = "io.registrar.jdbc.LeaseSite#engines";
  public static final Duration SOON = Duration.ofSeconds(60);
  public static final Candidate A = new Candidate("a", "http://a:5050");
  public static final Candidate B = new Candidate("b", "http://b:5050");

  public enum Engine {
    POSTGRESQL,
    MARIADB,
    MYSQL
  }

  /** MySQL only where it is asked for, since the slow tests may skip nothing. */
  static Stream<Engine> engines() {
    return Stream.of(Engine.values())
        .filter(it -> it != Engine.MYSQL || System.getProperty("test.mysql.bin") != null);
  }

  public static LeaseSite of(Engine engine) throws Exception {
    SqlServer server =
        engine == Engine.POSTGRESQL
            ? PostgresServer.shared()
            : MySqlServer.shared(MySqlServer.Flavour.valueOf(engine.name()));
    return new LeaseSite(server, server.createDatabase());
  }

  public InetSocketAddress address() {
    return server.address();
  }

  public Storage open(String lease) throws StorageException {
    return open(lease, address());
  }

  public Storage open(String lease, InetSocketAddress at) throws StorageException {
    return open(lease, at, new JdbcStorageProvider());
  }

  public Storage open(String lease, InetSocketAddress at, JdbcStorageProvider provider)
      throws StorageException {
    String url =
        server instanceof MySqlServer mysql ? mysql.url(name, at) : PostgresServer.url(at, name);
    Map<String, String> options = new HashMap<>(server.options(url));
    options.put("jdbc_lease", lease);
    return provider.open(
        StorageSettings.read(provider, RegistryName.DEFAULT, Path.of("."), options), SOON);
  }

  /** After a first term, each win takes two seconds that nothing cancels, like a slow sync. */
  public void slowDown(Storage storage) throws StorageException {
    storage.election().campaign(A, SOON).orElseThrow().resign();
    sql(
        server instanceof MySqlServer
            ? """
              create trigger slow after update on registrar_lease for each row
              set @slept = if(new.term > old.term, sleep(2), 0)"""
            : """
              create function slow() returns trigger language plpgsql
                as 'begin perform pg_sleep(2); return null; end';
              create constraint trigger slow after update on registrar_lease initially deferred
                for each row when (new.term > old.term) execute function slow()""");
  }

  public boolean isWriting() {
    String sleepers =
        server instanceof MySqlServer
            ? "select 1 from information_schema.processlist where state = 'User sleep' and db"
            : "select 1 from pg_stat_activity where wait_event = 'PgSleep' and datname";
    return !sql(sleepers + " = '" + name + "'").isEmpty();
  }

  public boolean isAt(long term) {
    return !sql("select 1 from registrar_lease where term = " + term).isEmpty();
  }

  public List<String> sql(String sql) {
    try {
      return server instanceof MySqlServer mysql
          ? mysql.sql(name, sql)
          : new TestDatabase((PostgresServer) server, name).sql(sql);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }
}
