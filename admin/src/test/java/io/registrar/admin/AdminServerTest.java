package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.RegistrarObserver;
import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminServerTest {
  @TempDir private Path work;

  private ElectorBuilder leveldb() {
    return LeaderElector.on("leveldb", work, Map.of());
  }

  @Test
  void aMasterThatLedBeforeThePortStartedHasAFullStatusAndBackups() throws Exception {
    LeaderElector elector = EmbeddedMaster.elector(leveldb(), RegistrarObserver.NONE);
    await().until(() -> elector.registrar().isPresent());
    Map<String, String> options = Map.of("backup-dir", work.resolve("backups").toString());
    try (EmbeddedMaster master = new EmbeddedMaster(elector, options)) {
      await().until(() -> master.json("/status").at("/backup/at").isTextual());

      JsonNode status = master.json("/status");
      assertThat(status.at("/state").asText()).isEqualTo("leading");
      assertThat(status.at("/leader").asText()).isEqualTo(master.admin.address().toString());
      assertThat(status.at("/storage/registry").asText()).isEqualTo("leveldb");
      assertThat(status.at("/storage/id").asText()).isNotEmpty();
      assertThat(status.at("/disks/work_dir/freeBytes").asLong()).isPositive();
      assertThat(master.json("/metrics/snapshot").get("registrar/state_fetch_ms").asDouble())
          .isPositive();
      assertThat(elector.membership()).isEmpty();
    }
  }

  @Test
  void aMoveKeepsThePortOnTheRegistry() throws Exception {
    try (EmbeddedMaster master = new EmbeddedMaster(leveldb(), Map.of()).awaitLeads()) {
      master.put(EmbeddedMaster.NOTES, "a", "kept");

      String lines =
          master
              .send("POST", "/migrate", "{\"registry\":\"replicated_log\",\"keepLeading\":true}")
              .body();

      assertThat(lines).contains("this master leads there").endsWith("{\"done\":true}\n");
      assertThat(master.json("/status").at("/storage/registry").asText())
          .isEqualTo("replicated_log");
      assertThat(master.json("/members").at("/members/0/role").asText()).isEqualTo("coordinator");
      assertThat(master.get("/metrics").body())
          .contains("registrar_storage_log_position", "storage=\"replicated_log\"")
          .doesNotContain("storage=\"leveldb\"");
      assertThat(master.elector.membership()).isPresent();
      assertThat(master.elector.storageGauges()).containsKey("log_position");
    }
  }

  @Test
  void closingTheElectorAtItsEndLetsAMoveFinishAndFreesThePort() throws Exception {
    EmbeddedMaster master = new EmbeddedMaster(leveldb(), Map.of()).awaitLeads();
    CompletableFuture<Void> closed = master.elector.ended().thenRunAsync(master::close);

    String lines = master.send("POST", "/migrate", "{\"registry\":\"replicated_log\"}").body();

    assertThat(lines).endsWith("{\"done\":true}\n");
    closed.get(1, TimeUnit.MINUTES);
    assertThatThrownBy(() -> master.get("/status")).isInstanceOf(IOException.class);
  }

  @Test
  void aPortInUseIsNamedAndLeavesTheMasterAlone() throws Exception {
    try (EmbeddedMaster master = new EmbeddedMaster(leveldb(), Map.of()).awaitLeads()) {
      String port = String.valueOf(master.admin.address().getPort());

      assertThatThrownBy(() -> AdminServer.start(master.elector, Map.of("port", port)))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("127.0.0.1:" + port)
          .hasMessageNotContaining("log_members");
      master.admin.close();
      master.put(EmbeddedMaster.NOTES, "a", "still leads");
    }
  }

  @Test
  void theLogsPortIsNamedAsALikelyCause() {
    String port = String.valueOf(FreePorts.next());
    ElectorBuilder log = EmbeddedMaster.log(work, Map.of("log_listen", "127.0.0.1:" + port));
    try (LeaderElector elector = EmbeddedMaster.elector(log, RegistrarObserver.NONE)) {
      await().atMost(1, TimeUnit.MINUTES).until(() -> elector.registrar().isPresent());

      assertThatThrownBy(() -> AdminServer.start(elector, Map.of("port", port)))
          .hasMessageContaining("the HTTP port must differ from the log's port in log_members");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "prot=1 | the admin port has no option prot; it has ip, port",
        "port=x | port: a whole number from 0 to 65535",
        "backup_keep=1 backup-keep=2 | backup_keep is given in two spellings",
        "authenticate_agents=true | has no option",
        "ip=0.0.0.0 hostname=m | anybody who reaches ip=0.0.0.0",
        "ip=0.0.0.0 hostname=m authenticate_http_readonly=false | anybody who reaches",
        "ip=0.0.0.0 authenticate_http_readonly=false authenticate_http_readwrite=false | hostname=NAME",
        "authenticate_http_readonly=true | nobody could log in",
        "ip=0.0.0.0 authenticate_http_readwrite=false | anybody who reaches",
        "tls_ca=c | tls_ca requires both",
        "local_administration=yes | got 'yes'",
        "tls_key=k | tls_cert and tls_key must be given together",
        "private_kinds=secrets | 'secrets' is not among this master's types",
        "private_kinds=secret | private_kinds needs credentials"
      })
  void wrongOptionsAreRefusedByTheirNames(String given, String said) {
    Map<String, String> options = new HashMap<>();
    for (String option : given.split(" ")) {
      options.put(option.split("=")[0], option.split("=")[1]);
    }
    ElectorBuilder memory = LeaderElector.on("in_memory", work, Map.of());
    try (LeaderElector elector = EmbeddedMaster.elector(memory, RegistrarObserver.NONE)) {
      assertThatThrownBy(() -> AdminServer.start(elector, options))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(said)
          .hasMessageNotContaining("--");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "prot | 1 | has no option <prot>; it has <ip>, <port>",
        "port | --port | <port>: a whole number from 0 to 65535 is needed; got '--port'",
        "tls-key | k | <tls_cert> and <tls_key> must be given together",
        "private-kinds | secret | <private_kinds> needs <credentials>=FILE"
      })
  void refusalsUseTheCallersSpelling(String option, String value, String said) {
    ElectorBuilder memory = LeaderElector.on("in_memory", work, Map.of());
    try (LeaderElector elector = EmbeddedMaster.elector(memory, RegistrarObserver.NONE)) {
      assertThatThrownBy(
              () -> AdminServer.start(elector, Map.of(option, value), it -> "<" + it + ">"))
          .hasMessageContaining(said);
    }
  }
}
