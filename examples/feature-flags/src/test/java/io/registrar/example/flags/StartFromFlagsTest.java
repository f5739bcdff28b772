package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class StartFromFlagsTest {
  @TempDir private Path home;

  private static ChildJvm start(String... flags) throws IOException {
    return ChildJvm.start(FlagServer.class, Duration.ofMinutes(2), flags);
  }

  private void leadsAndStops(String storage, Map<String, String> options) throws Exception {
    List<String> lines = new ArrayList<>(List.of("admin_port=0", "work_dir=" + home.resolve("w")));
    options.forEach((name, text) -> lines.add(name + "=" + text));
    Path file = Files.write(home.resolve("flags"), lines);
    try (ChildJvm server = start("--port=0", "--registry=" + storage, "--flags_file=" + file)) {
      for (int seen = 0; seen < 2; seen++) {
        assertThat(server.readLine()).matches("(leads|admin port) at http:.*");
      }
      ProcessHandle.of(server.pid()).orElseThrow().destroy();
      server.awaitExit();
      assertThat(server.errorText()).doesNotContain("ERROR");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"in_memory", "leveldb", "replicated_log"})
  void onItsOwn(String storage) throws Exception {
    leadsAndStops(storage, Map.of());
  }

  @Test
  void onPostgres() throws Exception {
    PostgresServer server = PostgresServer.shared();
    leadsAndStops("jdbc", server.options(server.url(server.createDatabase())));
  }

  @Test
  void onZooKeeper(@TempDir Path data) throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(data)) {
      leadsAndStops("zookeeper", Map.of("zk", "zk://" + server.connectString() + "/flags"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--registry=leveldb, --work_dir=PATH is needed",
    "--registry=in_memory, --port=VALUE is needed",
    "--registry=in_memory --port=http, --port: a whole number",
    "--registry=in_memory --jdbc_user=x, has no option --jdbc_user",
    "--registry=in_memory --admin_prot=0, did you mean --admin_port?",
    "--registry=in_memory --admin_port=x, --admin_port: a whole number"
  })
  void aWrongFlagGetsOneLine(String flags, String words) throws Exception {
    try (ChildJvm server = start(flags.split(" "))) {
      assertThat(server.awaitExit()).isEqualTo(2);
      assertThat(server.errorText().strip()).contains(words).hasLineCount(1);
    }
  }

  @Test
  void helpListsTheChosenStorage() throws Exception {
    try (ChildJvm server = start("--registry=jdbc", "--help")) {
      assertThat(server.awaitExit()).isZero();
      assertThat(String.join("\n", server.drain()))
          .contains("--port=", "--admin_backup_dir=", "--never_lead=", "--jdbc_url=")
          .doesNotContain("--zk=");
    }
  }
}
