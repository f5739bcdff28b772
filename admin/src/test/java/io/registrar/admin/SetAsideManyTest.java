package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.AuditEntry;
import io.registrar.record.Digest;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.record.SetAside;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Version 2 of an application cannot read a job without an owner, and there are many. */
@Tag("slow")
class SetAsideManyTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final RecordType<Old> OLD = RecordType.json("job", Old.class, Old::id);
  private static final RecordType<New> NEW = RecordType.json("job", New.class, New::id);

  record Old(String id, @Nullable String owner) {}

  record New(String id, String owner) {
    New {
      Objects.requireNonNull(owner, "owner");
    }
  }

  @TempDir Path work;
  private final SharedMemory memory = new SharedMemory();
  private final List<EmbeddedMaster> masters = new ArrayList<>();

  @AfterEach
  void stop() {
    masters.forEach(EmbeddedMaster::close);
  }

  @Test
  void theLeaderMovesWhatAStandbyCannotReadWithOneEntry() throws Exception {
    EmbeddedMaster leader = leaderWith(300, "x".repeat(100));
    EmbeddedMaster standby = failing();
    assertThat(unreadable(leader).get("count").asInt()).isZero();
    JsonNode found = unreadable(standby);
    assertThat(found.get("count").asInt()).isEqualTo(300);
    assertThat(found.get("cause").asText()).contains("owner");
    assertThat(move(leader, found.get("ids"), Digest.EMPTY.hex()).statusCode()).isEqualTo(409);
    assertThat(registry(leader).count(OLD)).isEqualTo(301);

    assertThat(move(leader, found).body()).contains("\"count\":300");
    assertThat(move(leader, found).statusCode()).as("repeated").isEqualTo(409);
    assertThat(registry(leader).all(OLD)).containsExactly(new Old("good", "ann"));
    assertThat(AuditEntry.history(registry(leader)))
        .singleElement()
        .extracting(AuditEntry::detail)
        .asString()
        .startsWith("300 in all");
    standby.awaitStatus("/health/in-order", 200);
    String first = found.at("/ids/0").asText();
    assertThat(leader.send("POST", "/record/take-back?kind=job&id=" + first, "").statusCode())
        .isEqualTo(200);
  }

  @Test
  void whereNobodyLeadsOnlyUnreadableRecordsMoveAsManyAtOnceAsFit() throws Exception {
    EmbeddedMaster old = leaderWith(500, "x".repeat(500));
    byte[] good = registry(old).records().bytes(OLD.key("good")).orElseThrow();
    old.close();
    EmbeddedMaster master = failing();
    JsonNode readable = new ObjectMapper().valueToTree(List.of("good"));
    assertThat(move(master, readable, Digest.of(OLD.key("good"), good).hex()).body())
        .contains("only records that it cannot read");
    JsonNode first = unreadable(master);
    assertThat(first.get("ids").size()).isBetween(1, 499);
    assertThat(move(master, first).statusCode()).isEqualTo(200);
    await().atMost(LONG).until(() -> master.status("GET", "/record/unreadable?kind=job") == 200);
    assertThat(move(master, unreadable(master)).statusCode()).isEqualTo(200);
    Registry after = registry(master.awaitLeads());
    assertThat(after.count(NEW)).isOne();
    assertThat(after.records().count(SetAside.KIND)).isEqualTo(500);
  }

  @Test
  void aKindWithoutATypeCountsButNoneOfRegistrarsOwn() throws Exception {
    leaderWith(2, "").close();
    EmbeddedMaster master = start(RecordType.json("other", Old.class, Old::id)).awaitLeads();
    assertThat(move(master, unreadable(master)).body()).contains("\"count\":3");
    assertThat(master.status("GET", "/record/unreadable?kind=" + SetAside.KIND)).isEqualTo(403);
    assertThat(master.status("GET", "/record/unreadable")).isEqualTo(400);
    String route = "/record/set-aside-many?replaces=" + Digest.EMPTY + "&kind=";
    assertThat(master.send("POST", route + "master", "{\"ids\":[\"m\"]}").statusCode())
        .isEqualTo(403);
    for (String body : List.of("", "{}", "{\"ids\":[]}", "{\"ids\":[\"\"]}", "{\"ids\":[1]}")) {
      assertThat(master.send("POST", route + "job", body).statusCode()).as(body).isEqualTo(400);
    }
  }

  private EmbeddedMaster leaderWith(int ownerless, String suffix) throws Exception {
    EmbeddedMaster leader = start(OLD).awaitLeads();
    leader
        .elector
        .awaitLead(LONG)
        .applyAndWait(
            edit -> {
              edit.put(OLD, new Old("good", "ann"));
              for (int i = 0; i < ownerless; i++) {
                edit.put(OLD, new Old("j" + i + suffix, null));
              }
              return true;
            })
        .result();
    return leader;
  }

  private EmbeddedMaster failing() throws IOException {
    EmbeddedMaster master = start(NEW);
    await()
        .atMost(LONG)
        .until(() -> master.elector.health().explanation().contains("--unreadable"));
    return master;
  }

  private EmbeddedMaster start(RecordType<?> type) throws IOException {
    LeaderElector elector = LeaderElector.on("memory", work, memory::open).types(type).start();
    EmbeddedMaster master = new EmbeddedMaster(elector, Map.of("allow_repairs", "true"));
    masters.add(master);
    return master;
  }

  private static Registry registry(EmbeddedMaster master) {
    return master.elector.registrar().orElseThrow().registry();
  }

  private static JsonNode unreadable(EmbeddedMaster master) throws Exception {
    return new ObjectMapper()
        .readTree(master.send("GET", "/record/unreadable?kind=job", "").body());
  }

  private static HttpResponse<String> move(EmbeddedMaster master, JsonNode found) throws Exception {
    return move(master, found.get("ids"), found.get("digest").asText());
  }

  private static HttpResponse<String> move(EmbeddedMaster master, JsonNode ids, String digest)
      throws Exception {
    return master.send(
        "POST", "/record/set-aside-many?kind=job&replaces=" + digest, "{\"ids\":" + ids + "}");
  }
}
