package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.Storage;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A database that is made today has the views of each earlier release, with their columns, and its
 * metrics.
 */
@Tag("slow")
class PromisedViewsTest {
  private static final String COLUMNS =
      """
      select table_name || '.' || column_name || ' ' || data_type
      from information_schema.columns join information_schema.views using (table_schema, table_name)
      where table_schema = 'public'
      """;

  private final PostgresServer server = PostgresServer.shared();

  @ParameterizedTest
  @EnumSource
  void viewsAndTheirColumns(Release release, @TempDir Path home) throws Exception {
    String released = server.createDatabase();
    try (Connection connection = server.connect(released);
        Statement statement = connection.createStatement()) {
      statement.execute(release.text("postgresql.sql"));
    }
    String today = server.createDatabase();
    Map<String, String> options = server.options(server.url(today));
    try (Storage made = OpenedRegistry.open("jdbc", home, options)) {
      PromisedLines.check("jdbc-metrics", made.gauges().keySet());
    }
    assertThat(columns(released)).hasSizeGreaterThan(50);
    assertThat(columns(today)).containsAll(columns(released));
  }

  private Set<String> columns(String database) throws SQLException {
    Set<String> columns = new TreeSet<>();
    try (Connection connection = server.connect(database);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(COLUMNS)) {
      while (rows.next()) {
        columns.add(rows.getString(1));
      }
    }
    return columns;
  }
}
