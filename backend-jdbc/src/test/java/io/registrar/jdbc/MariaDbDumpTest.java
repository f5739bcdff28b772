package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.records;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's dump, with the manual's grant and the server's own programs. */
@Tag("slow")
class MariaDbDumpTest {
  private static final String AGENTS = "select id, hostname from registrar_agent order by id";

  @TempDir private Path directory;
  private MySqlServer server;
  private String database;
  private List<String> agents;

  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MARIADB;
  }

  @BeforeEach
  void fill() throws Exception {
    server = MySqlServer.shared(flavour());
    database = server.createDatabase();
    try (Storage storage = open()) {
      ViewsTest.fill(storage);
    }
    agents = server.sql(database, AGENTS);
    assertThat(agents).hasSize(3);
  }

  @Test
  void aDumpLoadsWhole() throws Exception {
    List<String> before = server.sql(database, "select id, hex(value) from registrar_record");
    load(dump());
    assertThat(server.sql(database, AGENTS)).isEqualTo(agents);
    assertThat(server.sql(database, "select id, hex(value) from registrar_record"))
        .isEqualTo(before);
    try (Storage storage = open()) {
      assertThat(records(storage)).isNotEmpty();
    }
  }

  @Test
  void standInsAndMissingViewsAreRepaired() throws Exception {
    String whole = dump();
    load(whole.substring(0, whole.indexOf("-- Final view structure")));
    open().close();
    assertThat(server.sql(database, AGENTS)).isEqualTo(agents);
    server.sql(database, "drop view registrar_record_json");
    open().close();
    assertThat(server.sql(database, AGENTS)).isEqualTo(agents);
  }

  @Test
  void olderViewsAreReplacedAndNewerOnesLeft() throws Exception {
    server.sql(
        database,
        "alter view registrar_agent as select registry, id, id as hostname from registrar_record_json");
    server.sql(database, "update registrar_schema set version = 3 where part = 'views'");
    open().close();
    assertThat(server.sql(database, AGENTS)).isNotEqualTo(agents);
    server.sql(database, "update registrar_schema set version = 1 where part = 'views'");
    open().close();
    assertThat(server.sql(database, AGENTS)).isEqualTo(agents);
  }

  private String dump() throws Exception {
    List<String> options =
        new ArrayList<>(List.of("--single-transaction", "--no-tablespaces", "--hex-blob"));
    if (flavour() == MySqlServer.Flavour.MYSQL) {
      options.add("--set-gtid-purged=OFF");
    }
    options.add(database);
    return run(server.client("mysqldump", server.user(), options));
  }

  /** Into a new database, which the test uses from then on. */
  private void load(String dump) throws Exception {
    database = server.createDatabase();
    Path file = Files.writeString(directory.resolve("dump.sql"), dump);
    run(server.client("mysql", "admin", List.of(database)).redirectInput(file.toFile()));
  }

  private String run(ProcessBuilder program) throws Exception {
    Path out = directory.resolve("out");
    Path errors = directory.resolve("errors");
    Process process = program.redirectOutput(out.toFile()).redirectError(errors.toFile()).start();
    int status = process.onExit().get(2, TimeUnit.MINUTES).exitValue();
    assertThat(status).as(Files.readString(errors)).isZero();
    return Files.readString(out);
  }

  private Storage open() throws StorageException {
    return server.open(server.url(database));
  }
}
