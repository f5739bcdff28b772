package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.fixture.net.FreePorts;
import io.registrar.internal.registrar.edit.Verbatim;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.AuditEntry;
import io.registrar.record.Digest;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.record.SetAside;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code /record}, where version 2 of an application cannot read a job without an owner. */
@Tag("slow")
class RepairTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Map<String, String> ON = Map.of("allow_repairs", "true");
  private static final RecordType<Old> OLD = RecordType.json("job", Old.class, Old::id);
  private static final RecordType<New> NEW = RecordType.json("job", New.class, New::id);
  private static final RecordKey J1 = OLD.key("j1");
  private static final String ANN = "{\"id\":\"j1\",\"owner\":\"ann\"}";
  private static final String BOB = "{\"id\":\"j1\",\"owner\":\"bob\"}";

  record Old(String id, @Nullable String owner) {}

  record New(String id, String owner) {
    New {
      Objects.requireNonNull(owner, "owner");
    }
  }

  private record Answer(int status, JsonNode json) {
    String refused(int expected) {
      assertThat(status).as("%s", json).isEqualTo(expected);
      return json.get("error").asText();
    }

    boolean changes() {
      assertThat(status).as("%s", json).isEqualTo(200);
      return json.get("changes").asBoolean();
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
  void itIsOffByDefault() throws Exception {
    EmbeddedMaster master = start(Map.of(), NEW).awaitLeads();
    for (String route :
        List.of(
            "PUT /record", "DELETE /record", "POST /record/set-aside", "POST /record/take-back")) {
      assertThat(ask(master, route, J1, "", ANN.getBytes(UTF_8)).refused(403))
          .contains("allow_repairs=true");
    }
  }

  @Test
  void aPutNamesWhatItReplacesAndIsUndone() throws Exception {
    EmbeddedMaster master = start(ON, NEW).awaitLeads();
    List<New> heard = new CopyOnWriteArrayList<>();
    master.elector.watch(
        NEW, update -> update.changes().forEach(it -> it.after().ifPresent(heard::add)));
    write(master, NEW, new New("j1", "ann"));
    assertThat(put(master, "", BOB).refused(409)).contains("--replaces=" + digest(ANN));
    assertThat(put(master, "&replaces=" + digest(BOB), BOB).refused(409)).contains("has changed");
    assertThat(put(master, "&dry_run=true", BOB).json().at("/before/digest").asText())
        .isEqualTo(digest(ANN));
    assertThat(put(master, "", ANN).changes()).isFalse();
    assertThat(stored(master)).isEqualTo(ANN);

    assertThat(put(master, "&replaces=" + digest(ANN), BOB).changes()).isTrue();
    assertThat(put(master, "&replaces=" + digest(ANN), BOB).changes()).as("repeated").isFalse();
    assertThat(registry(master).get(NEW, "j1")).contains(new New("j1", "bob"));
    await().until(() -> heard.contains(new New("j1", "bob")));
    assertThat(AuditEntry.history(registry(master)))
        .extracting(it -> it.principal() + " " + it.action() + " " + it.subjects())
        .containsExactly("zoe record put [j1]");

    assertThat(ask(master, "POST /record/take-back", J1, "").refused(409)).contains("exists");
    assertThat(ask(master, "POST /record/take-back", J1, "&replaces=" + digest(BOB)).changes())
        .isTrue();
    assertThat(stored(master)).isEqualTo(ANN);
    assertThat(registry(master).records().stored(SetAside.KIND))
        .extracting(it -> new String(it.value(), UTF_8))
        .containsExactly(BOB);
  }

  @Test
  void unknownFieldsOfAPutSurviveTheApplicationsNextWrite() throws Exception {
    EmbeddedMaster master = start(ON, NEW).awaitLeads();
    put(master, "", ANN.replace("}", ",\"later\":1}"));
    write(master, NEW, new New("j1", "bob"));
    assertThat(stored(master)).contains("bob", "\"later\":1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void jsonIsStoredInOneLineHoweverItWasSaved(String charset) throws Exception {
    EmbeddedMaster master = start(ON, NEW).awaitLeads();
    String saved = "\uFEFF{\r\n  \"id\": \"j1\",\r\n\t\"owner\": \"zo\u00eb \\\" b\\\\\" \r\n}\r\n";
    assertThat(ask(master, "PUT /record", J1, "", saved.getBytes(charset)).changes()).isTrue();
    assertThat(stored(master)).isEqualTo("{\"id\":\"j1\",\"owner\":\"zo\u00eb \\\" b\\\\\"}");
  }

  @Test
  void aBadValueChangesNothing() throws Exception {
    EmbeddedMaster master = start(ON, OLD).awaitLeads();
    assertThat(put(master, "", "").refused(400)).contains("cannot read");
    assertThat(put(master, "", "{\"id\":\"j1\",\n\"n\":1 2}").refused(400)).contains("cannot read");
    assertThat(put(master, "", "{\"id\":\"j2\"}").refused(400)).contains("the value of job/j2");
    assertThat(put(master, "", ANN.replace("ann", "\\u0000")).refused(400))
        .contains("could not write");
    assertThat(
            put(master, "", SnapshotFile.line(new StoredRecord(J1, ANN.getBytes(UTF_8))) + "\n")
                .refused(400))
        .contains("--to=FILE");
    assertThat(
            ask(
                    master,
                    "PUT /record",
                    J1,
                    "",
                    ANN.replace("ann", "\u00eb").getBytes(StandardCharsets.ISO_8859_1))
                .refused(400))
        .contains("UTF-8");
    assertThat(ask(master, "PUT /record", new RecordKey("jobs", "j1"), "").refused(400))
        .contains("no type");
    assertThat(put(master, "&replaces=12", ANN).refused(400)).contains("32 hexadecimal");
    assertThat(registry(master).kinds()).doesNotContain("job", "jobs", "audit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"master", "audit", "registrar-decision", "registrar-admin"})
  void ourOwnKindsCannotBeEdited(String kind) throws Exception {
    EmbeddedMaster master = start(ON, NEW).awaitLeads();
    for (String route :
        List.of(
            "PUT /record", "DELETE /record", "POST /record/set-aside", "POST /record/take-back")) {
      assertThat(ask(master, route, new RecordKey(kind, "leading"), "").refused(403))
          .contains("own", "Records changed by hand");
    }
  }

  @Test
  void aLockIsFreedForGoodAndTheHistorySaysByWhom() throws Exception {
    RecordType<Old> locks = RecordType.json("registrar-lock", Old.class, Old::id);
    RecordKey lock = locks.key("nightly");
    EmbeddedMaster master = start(ON, NEW).awaitLeads();
    write(master, locks, new Old("nightly", "ann"));
    byte[] held = registry(master).records().bytes(lock).orElseThrow();
    String replaces = "&replaces=" + Digest.of(lock, held).hex();

    assertThat(ask(master, "PUT /record", lock, replaces, held).refused(403)).contains("delete it");
    assertThat(ask(master, "DELETE /record", lock, replaces).changes()).isTrue();

    assertThat(registry(master).kinds()).doesNotContain(lock.kind(), SetAside.KIND);
    assertThat(AuditEntry.history(registry(master)))
        .extracting(it -> it.principal() + " " + it.subjects())
        .containsExactly("zoe [nightly]");
  }

  @Test
  void binaryValuesUnderALongIdAreKeptExactlyUntilTheyAreDeletedForGood() throws Exception {
    RecordKey key = new RecordKey("blob", "a/b +&#%\u00e9".repeat(51));
    EmbeddedMaster master = start(ON, Verbatim.typeOf(key)).awaitLeads();
    byte[] one = {(byte) 0xff, (byte) 0xfe, 0, '\r', '\n'};
    byte[] two = {};
    for (byte[] value : List.of(one, two)) {
      assertThat(ask(master, "PUT /record", key, "", value).changes()).isTrue();
      String replaces = "&replaces=" + Digest.of(key, value);
      assertThat(ask(master, "DELETE /record", key, replaces).changes()).isTrue();
      assertThat(ask(master, "DELETE /record", key, replaces).changes()).as("repeated").isFalse();
    }
    assertThat(ask(master, "POST /record/take-back", key, "").refused(409))
        .contains(Digest.of(key, one).hex(), Digest.of(key, two).hex());
    ask(master, "POST /record/take-back", key, "&digest=" + Digest.of(key, one));
    assertThat(registry(master).records().bytes(key).orElseThrow()).isEqualTo(one);
    RecordKey aside = SetAside.keyOf(key, two);
    assertThat(ask(master, "DELETE /record", aside, "&replaces=" + Digest.of(aside, two)).changes())
        .isTrue();
    assertThat(registry(master).kinds()).doesNotContain(SetAside.KIND);
  }

  @Test
  void theLeaderRepairsWhatAStandbyCannotRead() throws Exception {
    EmbeddedMaster leader = start(ON, OLD).awaitLeads();
    EmbeddedMaster healthy = start(Map.of(), OLD).awaitStatus("/health/in-order", 200);
    await().until(() -> put(healthy, "", ANN).status() == 307);
    write(leader, OLD, new Old("j1", null));
    EmbeddedMaster failed = start(ON, NEW);
    await().until(() -> failed.elector.health().explanation().contains("job/j1"));
    String replaces = "&replaces=" + digest(stored(leader));
    await().atMost(LONG).until(() -> put(failed, replaces, ANN).status() == 307);
    assertThat(ask(failed, "GET /status").json().path("leader").asText())
        .isEqualTo(leader.admin.address().toString());
    assertThat(put(leader, replaces, ANN).changes()).isTrue();
    failed.awaitStatus("/health/in-order", 200);
  }

  @Test
  void aStandbyWhoseCopyIsStuckFindsTheNextLeader() throws Exception {
    EmbeddedMaster first = start(ON, OLD).awaitLeads();
    EmbeddedMaster failed = start(ON, NEW).awaitStatus("/health/in-order", 200);
    write(first, OLD, new Old("j1", null));
    await().atMost(LONG).until(() -> failed.elector.health().explanation().contains("job/j1"));
    EmbeddedMaster next = start(ON, OLD).awaitStatus("/health/in-order", 200);
    first.close();
    String address = next.awaitLeads().admin.address().toString();
    await()
        .atMost(LONG)
        .until(() -> ask(failed, "GET /status").json().path("leader").asText().equals(address));
  }

  @Test
  void onALogWhereNobodyCanLeadOnlyUnreadableRecordsAreRepaired() throws Exception {
    String members = "1@127.0.0.1:" + FreePorts.next() + ",2@127.0.0.1:" + FreePorts.next();
    List<EmbeddedMaster> old = List.of(onLog("1", members, OLD), onLog("2", members, OLD));
    EmbeddedMaster first = awaitLeader(old);
    write(first, OLD, new Old("j1", null), new Old("j2", null), new Old("j3", "ann"));
    String huge = ANN.replace("j1", "j9").replace("ann", "a".repeat(1 << 20));
    assertThat(
            ask(first, "PUT /record", OLD.key("j9"), "&dry_run=true", huge.getBytes(UTF_8))
                .refused(413))
        .contains("at most 1048576");
    old.forEach(EmbeddedMaster::close);

    List<EmbeddedMaster> next = List.of(onLog("1", members, NEW), onLog("2", members, NEW));
    for (EmbeddedMaster each : next) {
      await().atMost(LONG).until(() -> each.elector.health().explanation().contains("job/j1"));
    }
    EmbeddedMaster failed = next.get(1);
    assertThat(failed.status("GET", "/snapshot?kind=job&id=j1")).isEqualTo(200);
    assertThat(ask(failed, "DELETE /record", OLD.key("j3"), "&dry_run=true").refused(409))
        .contains("only records that it cannot read");
    assertThat(put(failed, "&replaces=" + digest("{\"id\":\"j1\"}"), ANN).changes()).isTrue();
    RecordKey j2 = OLD.key("j2");
    String replaces = "&replaces=" + Digest.of(j2, "{\"id\":\"j2\"}".getBytes(UTF_8));
    assertThat(ask(failed, "POST /record/set-aside", j2, replaces).changes()).isTrue();

    EmbeddedMaster leader = awaitLeader(next);
    assertThat(registry(leader).all(NEW)).extracting(New::id).containsExactly("j1", "j3");
    assertThat(ask(leader, "POST /record/take-back", j2, "").refused(400)).contains("cannot read");
  }

  private EmbeddedMaster start(Map<String, String> options, RecordType<?> type) throws IOException {
    return serve(LeaderElector.on("memory", work, memory::open).types(type), options);
  }

  private EmbeddedMaster onLog(String id, String members, RecordType<?> type) throws IOException {
    Map<String, String> log = Map.of("log_replica_id", id, "log_members", members);
    return serve(LeaderElector.on("replicated_log", work.resolve(id), log).types(type), ON);
  }

  private EmbeddedMaster serve(ElectorBuilder elector, Map<String, String> options)
      throws IOException {
    EmbeddedMaster master = new EmbeddedMaster(elector.start(), options);
    masters.add(master);
    return master;
  }

  private static EmbeddedMaster awaitLeader(List<EmbeddedMaster> among) {
    return await()
        .atMost(LONG)
        .until(
            () -> among.stream().filter(it -> it.elector.registrar().isPresent()).findAny(),
            Optional::isPresent)
        .orElseThrow()
        .awaitLeads();
  }

  @SafeVarargs
  private static <V> void write(EmbeddedMaster master, RecordType<V> type, V... values)
      throws Exception {
    master
        .elector
        .awaitLead(LONG)
        .applyAndWait(
            edit -> {
              for (V value : values) {
                edit.put(type, value);
              }
              return true;
            })
        .result();
  }

  private static Registry registry(EmbeddedMaster master) {
    return master.elector.registrar().orElseThrow().registry();
  }

  private static String stored(EmbeddedMaster master) {
    return new String(registry(master).records().bytes(J1).orElseThrow(), UTF_8);
  }

  private static String digest(String value) {
    return Digest.of(J1, value.getBytes(UTF_8)).hex();
  }

  private static Answer put(EmbeddedMaster master, String more, String value) throws Exception {
    return ask(master, "PUT /record", J1, more, value.getBytes(UTF_8));
  }

  private static Answer ask(
      EmbeddedMaster master, String route, RecordKey key, String more, byte... body)
      throws Exception {
    String query = "?kind=" + key.kind() + "&id=" + URLEncoder.encode(key.id(), UTF_8) + more;
    return ask(master, route + query, body);
  }

  private static Answer ask(EmbeddedMaster master, String route, byte... body) throws Exception {
    String[] parts = route.split(" ", 2);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(master.admin.address() + parts[1]))
            .header("X-Registrar-Principal", "zoe")
            .timeout(LONG)
            .method(parts[0], BodyPublishers.ofByteArray(body))
            .build();
    HttpResponse<byte[]> answer = HTTP.send(request, HttpResponse.BodyHandlers.ofByteArray());
    return new Answer(answer.statusCode(), new ObjectMapper().readTree(answer.body()));
  }
}
