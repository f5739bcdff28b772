package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Operation;
import io.registrar.Registrar;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.LeaderTask;
import io.registrar.record.RecordType;
import io.registrar.tck.fault.Deadline;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's samples for periodic work. */
class PeriodicWorkTest {
  record Progress(String task, String day) {}

  static final RecordType<Progress> PROGRESS =
      RecordType.json("progress", Progress.class, Progress::task);

  private final List<String> reports = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Registrar> sent = new CompletableFuture<>();

  @Test
  void theLeaderRunsTheTask(@TempDir Path work) {
    ElectorBuilder builder = LeaderElector.on("in_memory", work, Map.of());
    builder.listener(LeaderListener.every(Duration.ofSeconds(5), registrar -> sendMail(registrar)));

    try (LeaderElector elector = builder.start()) {
      assertThat(sent).succeedsWithin(Duration.ofMinutes(1)).isSameAs(elector.registrar().get());
    }
  }

  @Test
  void twoTasksRun(@TempDir Path work) {
    ElectorBuilder builder = LeaderElector.on("in_memory", work, Map.of()).types(PROGRESS);
    builder.listener(
        LeaderListener.all(
            LeaderListener.every(Duration.ofSeconds(5), this::sendMail),
            LeaderListener.every(Duration.ofMinutes(1), this::reportDaily)));
    try (LeaderElector elector = builder.start()) {
      Deadline.after(Duration.ofMinutes(1))
          .await("both tasks run", () -> sent.isDone() && !reports.isEmpty());
      assertThat(elector.warnings()).isEmpty();
    }
  }

  @Test
  void eachDayHasOneReportThroughRestarts(@TempDir Path work) throws Exception {
    for (int start = 0; start < 3; start++) {
      try (LeaderElector elector =
          LeaderElector.on("leveldb", work, Map.of()).types(PROGRESS).start()) {
        reportDaily(elector.awaitLead(Duration.ofMinutes(1)));
      }
    }
    assertThat(reports).isNotEmpty().doesNotHaveDuplicates();
  }

  @Test
  void aRunCanHoldTheLead(@TempDir Path work) {
    ElectorBuilder builder = LeaderElector.on("in_memory", work, Map.of());
    CompletableFuture<LeaderElector> elector = new CompletableFuture<>();
    LeaderTask task =
        registrar -> {
          try (Watch hold = elector.get().holdLead().orElse(null)) {
            if (hold != null) { // otherwise this master is giving up the lead
              sendMail(registrar);
            }
          }
        };
    elector.complete(builder.listener(LeaderListener.every(Duration.ofSeconds(5), task)).start());
    try (LeaderElector started = elector.join()) {
      assertThat(sent).succeedsWithin(Duration.ofMinutes(1)).isSameAs(started.registrar().get());
    }
  }

  void reportDaily(Registrar registrar) throws Exception {
    Progress today = new Progress("report", LocalDate.now(ZoneOffset.UTC).toString());
    String last = registrar.registry().get(PROGRESS, "report").map(Progress::day).orElse("");
    if (last.compareTo(today.day()) < 0) {
      sendReport(today.day());
      Operation<Progress> note =
          edit -> {
            edit.put(PROGRESS, today);
            return today;
          };
      registrar.applyAndWait(note).result();
    }
  }

  private void sendReport(String day) {
    reports.add(day);
  }

  private void sendMail(Registrar registrar) {
    sent.complete(registrar);
  }
}
