package io.registrar.jdbc;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Makes roles on a test's PostgreSQL server, whose databases all share them. */
record TestRoles(TestDatabase database) {
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  /** A role that may log in and create tables. */
  String master() throws SQLException {
    String name = user("");
    database.sql("grant create on schema public to " + name);
    return name;
  }

  /** The manual's lasting role for users that change. */
  String lasting() throws SQLException {
    String name = role("nologin");
    database.sql("grant create, usage on schema public to " + name);
    database.sql("grant pg_read_all_stats, pg_signal_backend to " + name);
    return name;
  }

  /** The manual's user that changes. */
  String actingAs(String lasting) throws SQLException {
    String name = user("in role " + lasting);
    database.sql("alter role " + name + " set role = " + lasting);
    return name;
  }

  String user(String options) throws SQLException {
    return role("login password '" + PostgresServer.PASSWORD + "' " + options);
  }

  String role(String options) throws SQLException {
    String name = "role_" + NUMBERS.incrementAndGet();
    database.sql("create role " + name + " " + options);
    return name;
  }

  Storage open(String user) throws StorageException {
    return database.open(Map.of("jdbc_user", user));
  }
}
