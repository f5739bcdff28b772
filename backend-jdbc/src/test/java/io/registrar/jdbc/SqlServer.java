package io.registrar.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** A database server of the tests' own, on the loopback address. */
public interface SqlServer extends AutoCloseable {
  /** The name of an empty database that nobody uses. */
  String createDatabase() throws SQLException;

  String url(String database);

  String user();

  Path passwordFile();

  /** SIGKILL. */
  void kill() throws IOException;

  /** Starts the server unless it runs, and waits until it answers. */
  void resume() throws IOException;

  @Override
  void close() throws IOException;
}
