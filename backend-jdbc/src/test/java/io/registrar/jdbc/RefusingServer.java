package io.registrar.jdbc;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.sql.SqlServer;
import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** A database at one address, with an account of its own, that turns masters away for a while. */
final class RefusingServer implements AutoCloseable {
  enum Fault {
    READ_ONLY,
    LOGIN,
    RIGHTS
  }

  private final Fault fault;
  private final SqlServer server;
  private final String database;
  private final String user;

  RefusingServer(Engine engine, Fault fault) throws IOException, SQLException {
    this.fault = fault;
    server =
        switch (engine) {
          case POSTGRESQL ->
              fault == Fault.READ_ONLY ? PostgresServer.startNew() : PostgresServer.shared();
          case MARIADB -> MySqlServer.shared(MySqlServer.Flavour.MARIADB);
          case MYSQL -> MySqlServer.shared(MySqlServer.Flavour.MYSQL);
        };
    database = server.createDatabase();
    user = "refused_" + database;
    if (server instanceof MySqlServer mySql) {
      sql("create user " + user + " identified by '" + MySqlServer.PASSWORD + "'");
      sql("grant all on " + database + ".* to " + user);
      sql("grant " + mySql.rightToAsk() + " on *.* to " + user);
    } else {
      sql("create role " + user + " login password '" + PostgresServer.PASSWORD + "'");
      sql("grant create on schema public to " + user);
    }
  }

  /** No test can wait for such a lease to expire. */
  Map<String, String> options() {
    return Map.of(
        "jdbc_url",
        server.url(database),
        "jdbc_user",
        user,
        "jdbc_password_file",
        server.passwordFile().toString(),
        "jdbc_connect_timeout",
        "20secs",
        "jdbc_lease",
        "600secs");
  }

  Storage open(Duration timeout) throws StorageException {
    JdbcStorageProvider jdbc = new JdbcStorageProvider();
    return jdbc.open(
        StorageSettings.read(jdbc, RegistryName.DEFAULT, Path.of("."), options()), timeout);
  }

  /** What a master's explanation says of the fault. */
  String words() {
    boolean mySql = server instanceof MySqlServer;
    return switch (fault) {
      case READ_ONLY -> mySql ? "read_only is ON" : "it is a standby";
      case LOGIN -> mySql ? "Access denied" : "password authentication failed";
      case RIGHTS -> "it needs: GRANT";
    };
  }

  /** Only a PostgreSQL server that turns read-only ends its connections. */
  void refuse() throws IOException, SQLException {
    if (fault == Fault.LOGIN) {
      setPassword("expired");
    } else if (fault == Fault.RIGHTS) {
      sql("revoke delete on " + records() + " from " + user);
    } else if (server instanceof PostgresServer postgres) {
      postgres.stop();
      postgres.standby().resume();
    } else {
      sql("set global read_only = 1");
    }
  }

  void admit() throws SQLException {
    if (fault == Fault.LOGIN) {
      setPassword(server instanceof MySqlServer ? MySqlServer.PASSWORD : PostgresServer.PASSWORD);
    } else if (fault == Fault.RIGHTS) {
      sql("grant delete on " + records() + " to " + user);
    } else if (server instanceof PostgresServer postgres) {
      postgres.promote();
    } else {
      sql("set global read_only = 0");
    }
  }

  private String records() {
    return server instanceof MySqlServer ? database + ".*" : "registrar_record";
  }

  private void setPassword(String password) throws SQLException {
    String is = server instanceof MySqlServer ? " identified by '" : " password '";
    sql("alter user " + user + is + password + "'");
  }

  private void sql(String sql) throws SQLException {
    if (server instanceof MySqlServer mySql) {
      mySql.sql(database, sql);
    } else {
      new TestDatabase((PostgresServer) server, database).sql(sql);
    }
  }

  @Override
  public void close() throws IOException, SQLException {
    if (server instanceof MySqlServer) {
      sql("set global read_only = 0");
    } else if (fault == Fault.READ_ONLY) {
      server.close();
    }
  }
}
