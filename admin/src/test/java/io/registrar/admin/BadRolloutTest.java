package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators see when version 2 cannot read a private record that version 1 writes. */
class BadRolloutTest {
  private static final RecordType<Strict> STRICT =
      RecordType.json("secret", Strict.class, Strict::id);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final String secret = DrawnSecret.draw();
  @AutoClose private EmbeddedMaster leader;
  @AutoClose private EmbeddedMaster standby;

  record Strict(String id, int text) {}

  @BeforeEach
  void startBoth() throws Exception {
    leader = start("1.0", EmbeddedMaster.SECRETS).awaitLeads();
    standby = start("2.0", STRICT).awaitStatus("/health/in-order", 200);
  }

  private EmbeddedMaster start(String version, RecordType<?> type) throws Exception {
    String login = "somebody reader " + DrawnSecret.kept(secret);
    Path credentials = Files.write(work.resolve("logins-" + version), List.of(login));
    return new EmbeddedMaster(
        LeaderElector.on("memory", work.resolve(version), memory::open)
            .types(type)
            .version(version)
            .start(),
        Map.of("credentials", credentials.toString(), "private_kinds", "secret"));
  }

  private String read(EmbeddedMaster master, String path) throws Exception {
    return master.get(path, "Authorization", "Bearer " + secret).body();
  }

  private JsonNode status(EmbeddedMaster master) throws Exception {
    return new ObjectMapper().readTree(read(master, "/status"));
  }

  private void writeTheRecord() throws Exception {
    leader.put(EmbeddedMaster.SECRETS, "key", "hunter2");
    standby.awaitStatus("/health/in-order", 503);
  }

  @Test
  void aReaderLearnsTheVersionAndTheRecordButNotItsValue() throws Exception {
    JsonNode before = status(standby);
    assertThat(before.path("inOrder").asBoolean()).as("%s", before).isTrue();
    writeTheRecord();

    JsonNode status = status(standby);
    assertThat(status.path("inOrder").asBoolean(true)).isFalse();
    assertThat(status.path("applicationVersion").asText()).isEqualTo("2.0");
    assertThat(status.path("trouble").asText()).contains("secret/key", "at the field text");
    assertThat(status.toString()).doesNotContain("hunter2");
    assertThat(status.path("id")).isNotEqualTo(status(leader).path("id"));
  }

  @Tag("slow")
  @Test
  void bothAlertsFireFromRealScrapes() throws Exception {
    String before = scene(0);
    writeTheRecord();
    Promtool.passes(before + scene(2), work);
  }

  /** Ten minutes in which both masters export what they do now. */
  private String scene(int alerts) throws Exception {
    StringBuilder scene = new StringBuilder("- interval: 1m\n  input_series:\n");
    for (EmbeddedMaster master : List.of(leader, standby)) {
      String instance = master.admin.address().toString();
      scene.append(Promtool.series("up", instance, "1x10"));
      for (String line : read(master, "/metrics").lines().toList()) {
        int space = line.lastIndexOf(' ');
        if (line.startsWith("master_")) {
          String values = line.substring(space + 1) + "+0x10";
          scene.append(Promtool.series(line.substring(0, space), instance, values));
        }
      }
    }
    return scene
        + "  promql_expr_test:\n  - {expr: 'count(ALERTS{alertstate=\"firing\","
        + "alertname=~\".*Standby.*\"}) or vector(0)', eval_time: 10m,"
        + (" exp_samples: [{labels: '{}', value: " + alerts + "}]}\n");
  }
}
