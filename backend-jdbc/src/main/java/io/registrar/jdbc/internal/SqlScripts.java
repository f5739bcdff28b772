package io.registrar.jdbc.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jdbi.v3.core.Handle;

/** Runs several statements at once. Bypasses Jdbi, which would parse and cache them. */
public final class SqlScripts {
  private SqlScripts() {}

  /** Runs a resource of {@code io.registrar.jdbc}. */
  public static void run(Handle handle, String script) throws SQLException {
    try (InputStream stream =
        SqlScripts.class.getResourceAsStream("/io/registrar/jdbc/" + script)) {
      if (stream == null) {
        throw new IllegalStateException("missing class path resource " + script);
      }
      execute(
          handle.getConnection(),
          new String(stream.readAllBytes(), StandardCharsets.UTF_8).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns when all statements have succeeded. */
  public static void execute(Connection connection, String statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      boolean rows = statement.execute(statements);
      // A driver may report a later statement's failure only with its result.
      while (rows || statement.getUpdateCount() != -1) {
        rows = statement.getMoreResults();
      }
    }
  }
}
