package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.record.AuditEntry;
import io.registrar.record.RecordType;
import io.registrar.testing.TestRegistrar;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's "Put records back" and "Restore in place", with the page's commands. */
@Tag("slow")
class UndoingABugTest {
  private static final int RECORDS = 10_000;
  private static final Duration LONG = Duration.ofMinutes(1);

  record Build(String id, String text, Optional<Instant> ended) {
    static final RecordType<Build> TYPE =
        RecordType.json("build", Build.class, Build::id).expiring(Build::ended, Duration.ofDays(1));
  }

  @TempDir private Path home;
  private OperatorShell shell;
  private LeaderElector elector;
  private Registrar leader;

  @BeforeEach
  void backUpAndGoWrong() throws Exception {
    shell = new OperatorShell(home);
    start();
    write(RECORDS, i -> new Build("team-a/" + i, "good \u20ac", Optional.empty()));
    write(1, i -> new Build("team-a/old", "", Optional.of(Instant.EPOCH)));
    shell.run("registrar snapshot save monday.snapshot --master=$M");
    write(RECORDS / 2, i -> new Build("team-a/" + i, "bad", Optional.empty()));
    for (int i = RECORDS / 2; i < RECORDS; i += 500) {
      remove(IntStream.range(i, i + 500).mapToObj(n -> "team-a/" + n).toList());
    }
    remove(List.of("team-a/old"));
    write(1, i -> new Build("team-a/added", "good", Optional.empty()));
  }

  private void start() throws Exception {
    elector = LeaderElector.on("leveldb", home.resolve("work"), Map.of()).types(Build.TYPE).start();
    leader = elector.awaitLead(LONG);
    shell.set(
        "M",
        AdminServer.start(elector, Map.of("port", "0", "allow_repairs", "true"))
            .address()
            .toString());
  }

  @AfterEach
  void stop() {
    elector.close();
  }

  @Test
  void aPutBackUndoesTheBugBesideAWriterAndIsItselfUndone() throws Exception {
    ManualSection page = ManualSection.of("backups.md", "Put records back");
    Map<String, String> bad = texts();
    assertThat(shell.run(page.first("--dry_run")))
        .contains("changed build/team-a/0", "deleted build/team-a/9999", "10,001 records would");
    assertThat(texts()).isEqualTo(bad);
    // As soon as the first batch is in, a writer changes a record that a later one has.
    CompletableFuture<Void> beside = new CompletableFuture<>();
    elector.watch(
        Build.TYPE,
        update -> {
          if (update.registry().get(Build.TYPE, "team-a/0").orElseThrow().text.startsWith("good")
              && beside.complete(null)) {
            leader.apply(
                edit -> {
                  edit.put(Build.TYPE, new Build("team-a/9999", "beside", Optional.empty()));
                  return true;
                });
          }
        });

    assertThat(shell.run(page.first("--save=before"), 4))
        .contains("team-a/old: it is past its retention")
        .doesNotContain("good");

    assertThat(texts())
        .hasSize(RECORDS + 1)
        .doesNotContainValue("bad")
        .containsEntry("team-a/9999", "beside");
    assertThat(shell.run(page.first("--save=before").strip() + " 2>&1", 3)).contains("exists");
    assertThat(leader.registry().all(AuditEntry.DECISION).map(AuditEntry::action))
        .contains("records put back");
    write(1, i -> new Build("team-a/1", "later", Optional.empty()));
    remove(List.of("team-a/added"));

    assertThat(shell.run(page.first("--undo"), 4)).contains("team-a/1: it has changed since");

    bad.remove("team-a/added");
    bad.putAll(Map.of("team-a/1", "later", "team-a/9999", "beside"));
    assertThat(texts()).isEqualTo(bad);
  }

  @Test
  void aPutBackThatIsInterruptedIsCompletedByARepeat() throws Exception {
    String command =
        "registrar put-back monday.snapshot --kind=build --remove_added --master=$M --save=";
    AtomicBoolean struck = new AtomicBoolean();
    elector.watch(
        Build.TYPE,
        update -> {
          if (update.registry().get(Build.TYPE, "team-a/0").orElseThrow().text.startsWith("good")
              && !struck.getAndSet(true)) {
            leader.close();
          }
        });
    shell.run(command + "first.snapshot || true");
    elector.close();
    start();

    shell.run(command + "second.snapshot", 4);

    assertThat(texts()).hasSize(RECORDS).doesNotContainValue("bad");
  }

  @Test
  void aRestoreInPlaceKeepsWhatItReplaces() throws Exception {
    elector.close();
    shell.set("STORAGE", "--registry=leveldb --work_dir=work");
    String refusal =
        shell.run(
            "registrar snapshot restore monday.snapshot $STORAGE --registry_name=registry 2>&1", 3);
    shell.set("ID", refusal.replaceFirst("(?s).*--overwrite=(\\S+).*", "$1"));
    shell.set("NAME", "registry");
    String restore = ManualSection.of("backups.md", "Restore in place").first("--overwrite");

    assertThat(
            shell.run(restore.replace("before.snapshot", "monday.snapshot").strip() + " 2>&1", 3))
        .contains("a new name");
    shell.run(restore);
    shell.run(restore);

    start();
    assertThat(texts()).containsKey("team-a/9999").doesNotContainValue("bad");
    try (TestRegistrar saved = TestRegistrar.from(home.resolve("before.snapshot"), Build.TYPE)) {
      assertThat(saved.registry().count(Build.TYPE)).isEqualTo(RECORDS / 2 + 1);
    }
  }

  private Map<String, String> texts() {
    Map<String, String> texts = new HashMap<>();
    leader.registry().all(Build.TYPE).forEach(it -> texts.put(it.id, it.text));
    return texts;
  }

  private void write(int count, IntFunction<Build> build) throws Exception {
    leader
        .applyAndWait(
            edit -> {
              for (int i = 0; i < count; i++) {
                edit.put(Build.TYPE, build.apply(i));
              }
              return true;
            })
        .result();
  }

  private void remove(List<String> ids) throws Exception {
    leader
        .applyAndWait(
            edit -> {
              for (String id : ids) {
                edit.remove(Build.TYPE, id);
              }
              return true;
            })
        .result();
  }
}
