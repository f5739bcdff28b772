package io.registrar.release;

import io.registrar.Witness;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.spi.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What was stored with an earlier release opens whole, and is written on. */
class ReleasedStoresTest {
  @TempDir private Path home;

  static Stream<Arguments> releasesAndEngines() {
    return Stream.of("native", "java")
        .flatMap(
            wroteIt ->
                Stream.of("native", "java")
                    .flatMap(opensIt -> Release.FIRST.onwardsWith(wroteIt, opensIt)));
  }

  @ParameterizedTest
  @MethodSource("releasesAndEngines")
  void levelDb(Release release, String wroteIt, String opensIt) throws Exception {
    release.unpack("leveldb-" + wroteIt, home);
    new OpenedRegistry(release).check("leveldb", home, Map.of("leveldb_engine", opensIt));
  }

  @ParameterizedTest
  @EnumSource
  void theLogOfOneMember(Release release) throws Exception {
    release.unpack("log", home);
    new OpenedRegistry(release).check("replicated_log", home, Map.of());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void theLogOfThreeMembers(Release release) throws Exception {
    release.unpack("log-ensemble", home);
    Witness witness = Witness.in(home.resolve("1"), "replicated_log");
    List<Storage> members = openMembers();
    new OpenedRegistry(release).check(members.get(0), witness);
    members.forEach(Storage::close);
    members = openMembers();
    new OpenedRegistry(release).checkAgain(members.get(0), witness);
    members.forEach(Storage::close);
  }

  private List<Storage> openMembers() throws Exception {
    StringBuilder addresses = new StringBuilder();
    for (int id = 1; id <= 3; id++) {
      addresses
          .append(id == 1 ? "" : ",")
          .append(id)
          .append("@127.0.0.1:")
          .append(FreePorts.next());
    }
    List<Storage> members = new ArrayList<>();
    for (int id = 1; id <= 3; id++) {
      Map<String, String> options =
          Map.of("log_replica_id", "" + id, "log_members", addresses.toString());
      members.add(OpenedRegistry.open("replicated_log", home.resolve("" + id), options));
    }
    return members;
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void zooKeeper(Release release) throws Exception {
    Path data = release.unpack("zookeeper", home.resolve("server"));
    Files.writeString(home.resolve(Witness.FILE_NAME), release.text("zookeeper.witness"));
    try (EmbeddedServer server = EmbeddedServer.start(data)) {
      String place = "zk://" + server.connectString() + "/registrar";
      ReleasedJournal.check(release, "zookeeper", home, Map.of("zk", place));
      new OpenedRegistry(release).check("zookeeper", home, Map.of("zk", place));
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void postgreSql(Release release) throws Exception {
    Files.writeString(home.resolve(Witness.FILE_NAME), release.text("postgresql.witness"));
    PostgresServer server = PostgresServer.shared();
    String database = server.createDatabase();
    try (Connection connection = server.connect(database);
        Statement statement = connection.createStatement()) {
      statement.execute(release.text("postgresql.sql"));
    }
    Map<String, String> options = new TreeMap<>();
    options.put("jdbc_url", server.url(database));
    options.put("jdbc_user", PostgresServer.USER);
    options.put("jdbc_password_file", server.passwordFile().toString());
    // A dump that was restored is on another server, which somebody has to accept.
    options.put("jdbc_accept_system", systemOf(server));
    ReleasedJournal.check(release, "jdbc", home, options);
    new OpenedRegistry(release).check("jdbc", home, options);
  }

  private static String systemOf(PostgresServer server) throws Exception {
    try (Connection connection = server.connect("postgres");
        Statement statement = connection.createStatement();
        var row = statement.executeQuery("select system_identifier from pg_control_system()")) {
      row.next();
      return row.getString(1);
    }
  }
}
