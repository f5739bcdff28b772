package io.registrar.jdbc;

import io.registrar.fixture.sql.PostgresServer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * The server's processes that serve a database's registrars, stopped until this is closed: their
 * connections stand, and nothing comes back; new ones are served.
 */
record StoppedBackends(List<String> processes) implements AutoCloseable {
  private static final String FIND =
      """
      select pid from pg_stat_activity
      where datname = current_database() and application_name like 'registrar%'
      """;

  static StoppedBackends of(TestDatabase database) throws SQLException, IOException {
    return of(database, FIND);
  }

  /** Only those that this query finds. */
  static StoppedBackends of(TestDatabase database, String query) throws SQLException, IOException {
    StoppedBackends backends = new StoppedBackends(database.sql(query));
    backends.signal("-STOP");
    return backends;
  }

  private void signal(String signal) throws IOException {
    for (String process : processes) {
      PostgresServer.signal(Long.parseLong(process), signal);
    }
  }

  @Override
  public void close() throws IOException {
    signal("-CONT");
  }
}
