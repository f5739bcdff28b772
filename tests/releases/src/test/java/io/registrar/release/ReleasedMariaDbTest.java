package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Witness;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.MySqlServer.Flavour;
import io.registrar.spi.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An earlier release's database opens whole, keeps its views, and stays fit for that release. */
@Tag("slow")
class ReleasedMariaDbTest {
  private static final String TABLES =
      """
      select table_name, column_name, column_type, column_key, is_nullable, engine
      from information_schema.columns join information_schema.tables using (table_schema, table_name)
      where table_schema = database() and table_type = 'BASE TABLE'
      order by table_name, ordinal_position
      """;

  /** The server derives a width from each expression, and a client cannot tell those apart. */
  private static final String VIEWS =
      """
      select table_name, column_name, regexp_replace(regexp_replace(cast(data_type as char),
        '.*(char|text)', 'text'), '.*int', 'int')
      from information_schema.columns join information_schema.views using (table_schema, table_name)
      where table_schema = database() order by table_name, ordinal_position
      """;

  private static final String VERSION =
      "select version from registrar_schema where part = 'tables'";

  private final MySqlServer server = MySqlServer.shared(flavour());
  @TempDir private Path home;

  Flavour flavour() {
    return Flavour.MARIADB;
  }

  static Stream<Release> releases() {
    return Release.SEVENTH.onwards();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void itOpensOnItsOwnServer(Release release) throws Exception {
    String database = loadAsItsOwn(release);
    ReleasedJournal.check(release, "jdbc", home, options(database));
    new OpenedRegistry(release).check("jdbc", home, options(database));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void itOpensWhenRestoredOnAnotherServer(Release release) throws Exception {
    new OpenedRegistry(release).check("jdbc", home, options(load(release)));
  }

  /** The release refuses any other column or version, which would prevent a rollback. */
  @ParameterizedTest
  @MethodSource("releases")
  void theTablesStayAsTheyWere(Release release, @TempDir Path other) throws Exception {
    String opened = loadAsItsOwn(release);
    List<String> tables = server.sql(opened, TABLES);
    List<String> version = server.sql(opened, VERSION);
    assertThat(tables).anyMatch(it -> it.startsWith("registrar_journal|"));
    lead(opened, home);
    for (String database : List.of(opened, makeToday(other))) {
      assertThat(server.sql(database, TABLES))
          .filteredOn(column -> byFirstColumn(tables).containsKey(column.split("\\|")[0]))
          .isEqualTo(tables);
      assertThat(server.sql(database, VERSION)).isEqualTo(version);
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theViewsKeepTheirColumnsAndRows(Release release, @TempDir Path other) throws Exception {
    String untouched = loadAsItsOwn(release);
    String opened = loadAsItsOwn(release);
    lead(opened, home);
    String made = makeToday(other);
    List<String> columns = server.sql(untouched, VIEWS);
    assertThat(columns).hasSizeGreaterThan(40);
    for (String database : List.of(opened, made)) {
      assertThat(server.sql(database, VIEWS)).containsAll(columns);
      copyRecords(untouched, database);
      for (var view : byFirstColumn(columns).entrySet()) {
        String names =
            view.getValue().stream().map(it -> it[1]).collect(Collectors.joining("`, `", "`", "`"));
        String query = "select " + names + " from " + view.getKey();
        assertThat(server.sql(database, query))
            .as(query)
            .isNotEmpty()
            .containsExactlyInAnyOrderElementsOf(server.sql(untouched, query));
      }
    }
  }

  private void copyRecords(String from, String to) throws SQLException {
    server.sql(to, "delete from registrar_record");
    server.sql(
        to,
        "insert into registrar_record (name, kind, id, value) select name, kind, id, value from "
            + from
            + ".registrar_record");
  }

  private static Map<String, List<String[]>> byFirstColumn(List<String> rows) {
    return rows.stream()
        .map(row -> row.split("\\|"))
        .collect(Collectors.groupingBy(row -> row[0], TreeMap::new, Collectors.toList()));
  }

  private String load(Release release) throws Exception {
    String name = flavour().name().toLowerCase(Locale.ROOT);
    Files.writeString(home.resolve(Witness.FILE_NAME), release.text(name + ".witness"));
    String database = server.createDatabase();
    // A dump from a server with GTIDs lists them, and another server accepts that list only once.
    String dump = release.text(name + ".sql").replaceAll("SET @@GLOBAL\\.GTID_PURGED=.*", "");
    server.sql(database, dump);
    return database;
  }

  /** As if the release had run on this very server. */
  private String loadAsItsOwn(Release release) throws Exception {
    String database = load(release);
    server.sql(database, "update registrar_server set server_id = @@server_id");
    return database;
  }

  private String makeToday(Path work) throws Exception {
    String database = server.createDatabase();
    lead(database, work);
    return database;
  }

  private void lead(String database, Path work) throws Exception {
    try (Storage storage = OpenedRegistry.open("jdbc", work, options(database))) {
      OpenedRegistry.lead(storage, Witness.in(work, "jdbc")).close();
      PromisedLines.check("jdbc-metrics", storage.gauges().keySet());
    }
  }

  private Map<String, String> options(String database) {
    return server.options(server.url(database));
  }
}
