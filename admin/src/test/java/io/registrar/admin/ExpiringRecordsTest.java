package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.internal.registrar.edit.Verbatim;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Digest;
import io.registrar.record.RecordType;
import io.registrar.record.SetAside;
import io.registrar.spi.RecordKey;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees of records that are overdue, and what becomes of a repair of one. */
@Tag("slow")
class ExpiringRecordsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final ConditionFactory SOON = await().atMost(LONG);
  private static final Duration KEPT = Duration.ofDays(7);
  private static final String KEY = "?kind=job&id=j";
  private static final RecordType<Job> PLAIN = RecordType.json("job", Job.class, Job::id);
  private static final RecordType<Job> JOBS =
      PLAIN.expiring(job -> Optional.of(Instant.parse(job.done())), KEPT);

  record Job(String id, String done) {}

  record Strict(String id, Instant done) {}

  @TempDir Path work;
  private final SharedMemory memory = new SharedMemory();
  private final List<EmbeddedMaster> masters = new ArrayList<>();

  @AfterEach
  void stop() {
    masters.forEach(EmbeddedMaster::close);
  }

  @Test
  void overdueRecordsShowWithTheirReasonAndLeaveTheMasterInOrder() throws Exception {
    EmbeddedMaster master =
        lead(
            JOBS.onExpiry(
                job ->
                    edit -> {
                      throw new Refusal(Refusal.Cause.CONFLICT, "hunter2");
                    }));
    assertThat(master.json("/status").path("overdue").toString()).isEqualTo("[]");
    put(master, dueIn(Duration.ofHours(-2)));
    put(master, new Job("odd", "hunter2"));
    confirmTime(master);
    SOON.until(() -> master.get("/status").body().contains("removal_fails"));
    JsonNode status = master.json("/status");
    assertThat(status.get("overdue"))
        .extracting(it -> it.get("kind").asText() + it.get("records") + it.get("reason").asText())
        .containsExactly("job1removal_fails", "job1stamp_unreadable");
    assertThat(status.at("/overdue/0/longestSeconds").asLong()).isGreaterThan(3600);
    assertThat(status.at("/overdue/0/explanation").asText()).contains("log says why");
    assertThat(status.toString()).contains("\"inOrder\":true").doesNotContain("hunter2");
    assertThat(master.get("/metrics").body())
        .contains("registrar_overdue_records{reason=\"removal_fails\"} 1.0")
        .contains("registrar_overdue_records{reason=\"grace\"} 0.0")
        .containsPattern("registrar_overdue_seconds.reason=\"removal_fails\". \\d{4}");

    EmbeddedMaster standby = start(JOBS);
    assertThat(standby.json("/status").has("overdue")).isFalse();
    assertThat(standby.get("/metrics").body())
        .contains("registrar_overdue_records{reason=\"grace\"} NaN");
  }

  @Test
  void aValueThatIsTakenBackAfterItsRetentionStaysSetAside() throws Exception {
    EmbeddedMaster master = lead(JOBS);
    Job old = dueIn(Duration.ofHours(-2));
    setAside(master, old);
    assertThat(
            ask(master, "POST", "/take-back" + KEY + "&dry_run=true", "").path("warning").asText())
        .contains("past its retention", "newer stamp");
    JsonNode answer = ask(master, "POST", "/take-back" + KEY, "");
    confirmTime(master);
    SOON.until(() -> registrar(master).registry().get(JOBS, "j").isEmpty());
    assertThat(setAsideValues(master)).singleElement().asString().contains(old.done());
    assertThat(answer.path("warning").asText()).contains(setAsideIds(master).get(0));
    assertThat(ask(master, "POST", "/take-back" + KEY, "").get("changes").asBoolean()).isTrue();
    assertThat(setAsideValues(master)).hasSize(1);
  }

  @Test
  void putBackNeitherStoresNorRemovesATimerThatIsDue() throws Exception {
    EmbeddedMaster master =
        lead(
            PLAIN.dueAt(
                job -> Optional.of(Instant.parse(job.done())),
                job ->
                    edit -> {
                      throw new Refusal(Refusal.Cause.CONFLICT, "not yet");
                    }));
    RecordKey key = new RecordKey("job", "j");
    registrar(master)
        .applyAndWait(
            edit -> {
              edit.put(PLAIN, new Job("j", "2020-01-01T00:00:00Z"));
              return true;
            })
        .result();
    byte[] present = registrar(master).registry().records().bytes(key).orElseThrow();
    byte[] gone = PLAIN.codec().encode(new Job("k", "2020-01-01T00:00:00Z"), null);
    String body =
        """
        {"kind":"job","migration":0,"records":[{"id":"j","replaces":"%s"},{"id":"k","base64":"%s"}]}"""
            .formatted(Digest.of(key, present).hex(), Base64.getEncoder().encodeToString(gone));

    JsonNode skipped =
        new ObjectMapper().readTree(master.send("POST", "/put-back", body).body()).path("skipped");

    assertThat(skipped.path("j").asText()).contains("an undo could not", "timer");
    assertThat(skipped.path("k").asText()).contains("it may have fired");
    assertThat(registrar(master).registry().all(PLAIN).map(Job::id)).containsExactly("j");
  }

  @Test
  void onlyAValueThatExpiresSoonLeavesACopy() throws Exception {
    EmbeddedMaster master = lead(JOBS);
    setAside(master, dueIn(Duration.ofDays(3)));
    assertThat(ask(master, "POST", "/take-back" + KEY, "").has("warning")).isFalse();
    assertThat(setAsideValues(master)).isEmpty();

    setAside(master, dueIn(Duration.ofMinutes(5)));
    assertThat(ask(master, "POST", "/take-back" + KEY, "").has("warning")).isTrue();
    assertThat(setAsideValues(master)).hasSize(1);
    assertThat(ask(master, "POST", "/take-back" + KEY, "").get("changes").asBoolean()).isFalse();
    setAside(master);
    assertThat(setAsideValues(master)).as("the copy gives way").hasSize(1);
  }

  @Test
  void aPutWithoutALeaderKeepsAValueThatWillExpire() throws Exception {
    EmbeddedMaster before = lead(PLAIN);
    registrar(before)
        .applyAndWait(
            edit -> {
              edit.put(PLAIN, new Job("j", "some day"));
              return true;
            })
        .result();
    before.close();
    EmbeddedMaster master =
        start(
            RecordType.json("job", Strict.class, Strict::id)
                .expiring(job -> Optional.of(job.done()), KEPT));
    SOON.until(() -> master.json("/status").path("trouble").asText().contains("job"));
    String value = new ObjectMapper().writeValueAsString(dueIn(Duration.ofHours(-2)));
    JsonNode dry = ask(master, "PUT", KEY + "&dry_run=true", value);
    assertThat(dry.has("warning")).isTrue();
    ask(master, "PUT", KEY + "&replaces=" + dry.at("/before/digest").asText(), value);
    assertThat(setAsideValues(master.awaitLeads())).hasSize(2).contains(value);
  }

  @Test
  void aProgramMayTakeBackAllThatIsSetAsideAtEachStart() throws Exception {
    EmbeddedMaster master = lead(JOBS);
    setAside(master, dueIn(Duration.ofMinutes(5)));
    assertThat(takeBack(master, edit -> true)).isInstanceOf(Outcome.Applied.class);
    assertThat(setAsideValues(master)).hasSize(1);
    assertThat(takeBack(master, edit -> true)).isInstanceOf(Outcome.Unchanged.class);
    registrar(master).applyAndWait(removal()).result();
    takeBack(master, edit -> true);
    assertThat(registrar(master).registry().get(JOBS, "j")).as("it stays removed").isEmpty();
  }

  @Test
  void aProgramThatRenewsOrRemovesWhatItTakesBackLeavesNoCopy() throws Exception {
    EmbeddedMaster master = lead(JOBS);
    for (Operation<Boolean> then : List.of(putting(dueIn(KEPT)), removal())) {
      setAside(master, dueIn(Duration.ofMinutes(5)));
      assertThat(takeBack(master, then)).isInstanceOf(Outcome.Applied.class);
      assertThat(setAsideValues(master)).isEmpty();
    }
    setAside(master, dueIn(Duration.ofMinutes(5)));
    takeBack(master, putting(dueIn(Duration.ofMinutes(6))));
    assertThat(setAsideValues(master)).hasSize(1);
  }

  @Test
  void aReceiptIsRefusedByThePortAndLeavesACopyInAProgram() throws Exception {
    EmbeddedMaster master = lead(JOBS);
    byte[] value =
        Receipt.TYPE
            .codec()
            .encode(new Receipt("r", "f", "1", Instant.EPOCH, 1, null, null, null), null);
    RecordKey aside = SetAside.keyOf(Receipt.TYPE.key("r"), value);
    String route = "/record/take-back?id=r&kind=" + Receipt.KIND;
    assertThat(master.send("POST", route, "").statusCode()).isEqualTo(403);
    Operation<Boolean> takeBack =
        edit -> {
          edit.put(Verbatim.typeOf(aside), value);
          edit.takeBack(Receipt.TYPE, aside.id());
          return true;
        };
    assertThat(registrar(master).applyAndWait(takeBack)).isInstanceOf(Outcome.Applied.class);
    assertThat(setAsideValues(master)).containsExactly(new String(value, UTF_8));
  }

  private static Outcome<Boolean> takeBack(EmbeddedMaster master, Operation<Boolean> then)
      throws Exception {
    List<String> ids = setAsideIds(master);
    Operation<Boolean> all =
        edit -> {
          for (String id : ids) {
            edit.takeBack(JOBS, id);
          }
          return then.perform(edit);
        };
    return registrar(master).applyAndWait(all);
  }

  private static Job dueIn(Duration time) {
    return new Job("j", Instant.now().minus(KEPT).plus(time).toString());
  }

  private static void confirmTime(EmbeddedMaster master) {
    registrar(master).ages().confirm(Instant.now());
  }

  private static void setAside(EmbeddedMaster master, Job job) throws Exception {
    put(master, job);
    setAside(master);
  }

  private static void setAside(EmbeddedMaster master) throws Exception {
    JsonNode dry = ask(master, "POST", "/set-aside" + KEY + "&dry_run=true", "");
    ask(master, "POST", "/set-aside" + KEY + "&replaces=" + dry.at("/before/digest").asText(), "");
  }

  private static List<String> setAsideIds(EmbeddedMaster master) {
    var kept = registrar(master).registry().records().stored(SetAside.KIND);
    return kept.map(it -> it.key().id()).toList();
  }

  private static List<String> setAsideValues(EmbeddedMaster master) {
    var kept = registrar(master).registry().records().stored(SetAside.KIND);
    return kept.map(it -> new String(it.value(), UTF_8)).toList();
  }

  private static JsonNode ask(EmbeddedMaster master, String method, String rest, String body)
      throws Exception {
    HttpResponse<String> answer = master.send(method, "/record" + rest, body);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return new ObjectMapper().readTree(answer.body());
  }

  private static void put(EmbeddedMaster master, Job job) throws Exception {
    registrar(master).applyAndWait(putting(job)).result();
  }

  private static Operation<Boolean> putting(Job job) {
    return edit -> {
      edit.put(JOBS, job);
      return true;
    };
  }

  private static Operation<Boolean> removal() {
    return edit -> {
      edit.remove(JOBS, "j");
      return true;
    };
  }

  private static Registrar registrar(EmbeddedMaster master) {
    return master.elector.registrar().orElseThrow();
  }

  private EmbeddedMaster lead(RecordType<?> type) throws Exception {
    return start(type).awaitLeads();
  }

  private EmbeddedMaster start(RecordType<?> type) throws Exception {
    String name = "m" + masters.size();
    EmbeddedMaster master =
        new EmbeddedMaster(
            EmbeddedMaster.on(memory, work.resolve(name))
                .address("rpc://" + name)
                .types(type)
                .listener(registrar -> new CountDownLatch(1).await())
                .start(),
            Map.of("allow_repairs", "true"));
    masters.add(master);
    return master;
  }
}
