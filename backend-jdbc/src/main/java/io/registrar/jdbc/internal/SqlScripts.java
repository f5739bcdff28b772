package io.registrar.jdbc.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import org.jdbi.v3.core.Handle;

/** Runs the scripts in the resources of {@code io.registrar.jdbc}. */
public final class SqlScripts {
  private SqlScripts() {}

  /** Bypasses Jdbi, which would parse the colons in casts and strings as parameters. */
  public static void run(Handle handle, String script) throws SQLException {
    try (InputStream stream = SqlScripts.class.getResourceAsStream("/io/registrar/jdbc/" + script);
        var statement = handle.getConnection().createStatement()) {
      if (stream == null) {
        throw new IllegalStateException("missing class path resource " + script);
      }
      statement.execute(new String(stream.readAllBytes(), StandardCharsets.UTF_8));
      while (statement.getMoreResults() || statement.getUpdateCount() != -1) {
        // A driver may report a later statement's failure only here.
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
