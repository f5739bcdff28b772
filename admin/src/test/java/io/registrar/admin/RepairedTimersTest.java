package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.Operation;
import io.registrar.Registrar;
import io.registrar.internal.registrar.edit.Verbatim;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.record.SetAside;
import io.registrar.spi.RecordKey;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A repair that is repeated, as after an unknown outcome, runs no operation a second time. */
@Tag("slow")
class RepairedTimersTest {
  private static final String KEY = "?kind=alarm&id=a";
  private static final RecordType<Run> RUNS = RecordType.json("run", Run.class, Run::id);
  private static final RecordType<Alarm> PLAIN = RecordType.json("alarm", Alarm.class, Alarm::id);
  private static final RecordType<Alarm> TIMERS = PLAIN.dueAt(Alarm::time, Alarm::ring);
  private static final Alarm OVERDUE = new Alarm("a", 1000);

  record Run(String id) {}

  record Alarm(String id, long second) {
    Optional<Instant> time() {
      return Optional.of(Instant.ofEpochSecond(second));
    }

    Operation<Boolean> ring() {
      return edit -> {
        edit.put(RUNS, new Run("run-" + edit.fencingToken()));
        return true;
      };
    }
  }

  @TempDir Path work;

  @Test
  void aRepeatedPutDoesNotFireATimerAgainButAnotherTimeDoes() throws Exception {
    try (EmbeddedMaster master = lead(TIMERS)) {
      assertThat(put(master, OVERDUE).body()).contains("fires at once");
      awaitRuns(master, 1);
      assertRefused(put(master, OVERDUE));
      assertRefused(takeBack(master));
      assertThat(put(master, new Alarm("a", 1001)).statusCode()).isEqualTo(200);
      awaitRuns(master, 2);
    }
  }

  @Test
  void aRepeatedTakeBackDoesNotFireATimerAgain() throws Exception {
    try (EmbeddedMaster master = lead(TIMERS)) {
      byte[] value = new ObjectMapper().writeValueAsBytes(OVERDUE);
      RecordKey aside = SetAside.keyOf(TIMERS.key("a"), value);
      apply(
          master,
          edit -> {
            edit.put(Verbatim.typeOf(aside), value);
            return true;
          });
      assertThat(takeBack(master).statusCode()).isEqualTo(200);
      awaitRuns(master, 1);
      assertRefused(takeBack(master));
    }
  }

  @Test
  void aRepeatedPutDoesNotRunAnOperationOnExpiryAgain() throws Exception {
    try (EmbeddedMaster master =
        lead(PLAIN.expiring(Alarm::time, Duration.ofDays(1)).onExpiry(Alarm::ring))) {
      assertThat(put(master, OVERDUE).body()).contains("past its retention");
      registrar(master).ages().confirm(Instant.now());
      awaitRuns(master, 1);
      assertRefused(put(master, OVERDUE));
    }
  }

  @Test
  void aTimerThatWasRemovedBeforeItsTimeComesBackFromItsCopy() throws Exception {
    try (EmbeddedMaster master = lead(TIMERS)) {
      Alarm soon = new Alarm("a", Instant.now().plus(Duration.ofHours(1)).getEpochSecond());
      assertThat(put(master, soon).body()).contains("fires at " + soon.time().orElseThrow());
      apply(
          master,
          edit -> {
            edit.remove(TIMERS, "a");
            return true;
          });
      assertThat(takeBack(master).statusCode()).isEqualTo(200);
      assertThat(registrar(master).registry().get(TIMERS, "a")).contains(soon);
    }
  }

  private static void assertRefused(HttpResponse<String> answer) {
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(409);
    assertThat(answer.body()).contains("may have run already", "alarm/a~", "another time");
  }

  private static void awaitRuns(EmbeddedMaster master, long count) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> registrar(master).registry().all(RUNS).count() == count);
  }

  private static HttpResponse<String> put(EmbeddedMaster master, Alarm alarm) throws Exception {
    return master.send("PUT", "/record" + KEY, new ObjectMapper().writeValueAsString(alarm));
  }

  private static HttpResponse<String> takeBack(EmbeddedMaster master) throws Exception {
    return master.send("POST", "/record/take-back" + KEY, "");
  }

  private static void apply(EmbeddedMaster master, Operation<Boolean> operation) throws Exception {
    registrar(master).applyAndWait(operation).result();
  }

  private static Registrar registrar(EmbeddedMaster master) {
    return master.elector.registrar().orElseThrow();
  }

  private EmbeddedMaster lead(RecordType<Alarm> type) throws Exception {
    return new EmbeddedMaster(
            EmbeddedMaster.on(new SharedMemory(), work).types(type, RUNS).start(),
            Map.of("allow_repairs", "true"))
        .awaitLeads();
  }
}
