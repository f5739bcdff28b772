package io.registrar.jdbc.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/** Runs several statements at once. */
public final class SqlScripts {
  private SqlScripts() {}

  /** Runs a resource of {@code io.registrar.jdbc}. */
  public static void run(Handle handle, String script) throws SQLException {
    execute(handle.getConnection(), text(script));
  }

  /** Reads a resource of {@code io.registrar.jdbc}. */
  public static String text(String script) {
    try (InputStream stream =
        SqlScripts.class.getResourceAsStream("/io/registrar/jdbc/" + script)) {
      if (stream == null) {
        throw new IllegalStateException("missing class path resource " + script);
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs all of a query's statements, and reads the row that one of them may give. */
  public static <T> Optional<T> row(
      Query query, BoundedConnection.Call<ResultSet, T, RuntimeException> read) {
    return query.execute(
        (executed, context) -> {
          try (context) {
            Statement statement = executed.get();
            Optional<T> found = Optional.empty();
            ResultSet rows = statement.getResultSet();
            while (rows != null || statement.getUpdateCount() != -1) {
              found = rows != null && rows.next() ? Optional.of(read.on(rows)) : found;
              rows = statement.getMoreResults() ? statement.getResultSet() : null;
            }
            return found;
          }
        });
  }

  /** Runs statements that give no rows, and returns how many rows the last one has updated. */
  public static int lastCount(Query query) {
    return query.execute(
        (executed, context) -> {
          try (context) {
            Statement statement = executed.get();
            int count = 0;
            while (statement.getUpdateCount() != -1) {
              count = statement.getUpdateCount();
              statement.getMoreResults();
            }
            return count;
          }
        });
  }

  /** Returns when all have succeeded. Bypasses Jdbi, which would parse and cache them. */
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
