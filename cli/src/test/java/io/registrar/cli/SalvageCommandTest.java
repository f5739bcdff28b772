package io.registrar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistryImport;
import io.registrar.record.Agent;
import io.registrar.record.AuditEntry;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code snapshot save --salvage}, after an edit behind the registrar's back. */
class SalvageCommandTest {
  private static final Duration SOON = Duration.ofSeconds(30);
  private static final String LEVELDB = "--registry=leveldb";

  private final Terminal terminal = new Terminal();
  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource({
    "a, , a record was lost",
    "a, another, note/a was changed",
    "b, b, note/b was restored or added"
  })
  void theRestoredRegistryIsLedWithEveryUntouchedRecord(String id, String value, String finding)
      throws Exception {
    LevelDbMaster.admits(work, "a1");
    Registry before = LevelDbMaster.notes(work, "a note");
    RecordKey key = new RecordKey("note", id);
    edit(key, value);
    String file = work.resolve("it's left").toString();
    String there = "--work_dir=" + work;
    assertThatThrownBy(() -> LevelDbMaster.admits(work, "a2"))
        .hasMessageMatching(".*stop no master.*--master=.*--salvage.*" + finding + ".*");
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, "snapshot", "save", file, LEVELDB, there))
        .contains("--salvage");

    String report = terminal.succeed("snapshot", "save", file, "--salvage", LEVELDB, there);

    assertThat(report)
        .containsSubsequence("if a master still leads", "--master=", "stop all masters")
        .contains(
            "the header counts " + before.size(),
            finding,
            "a lost lock is free",
            "it'\\''s left' ");
    assertThat(terminal.succeed("snapshot", "save", file, "--salvage", LEVELDB, there))
        .as("the storage is unchanged")
        .isEqualTo(report);
    Files.move(work.resolve("registry.leveldb"), work.resolve("damaged"));
    String restored =
        terminal.succeed(
            "snapshot",
            "restore",
            "--registry_name=registry",
            file,
            report.replaceAll("(?s).*(--accept_loss=\\S+).*", "$1"),
            LEVELDB,
            there);
    assertThat(restored).contains("even if they saw a later version").doesNotContain("unless");
    Registry after = LevelDbMaster.admits(work, "a2");
    assertThat(after.all(Agent.TYPE).map(Agent::id)).containsExactly("a1", "a2");
    assertThat(after.records().bytes(key).map(it -> new String(it, UTF_8)))
        .isEqualTo(Optional.ofNullable(value));
    assertThat(after.all(AuditEntry.TYPE).map(AuditEntry::action)).contains("loss accepted");
    assertThat(after.version()).isGreaterThan(before.version() + RegistryImport.AHEAD);
  }

  @Test
  void aWholeRegistryIsNotCalledDamaged() throws Exception {
    LevelDbMaster.admits(work, "a1");
    assertThat(
            terminal.succeed(
                "snapshot", "save", work + "/file", "--salvage", LEVELDB, "--work_dir=" + work))
        .contains("ordinary backup")
        .doesNotContain("--accept_loss");
  }

  @Test
  void itNeedsAStorage() {
    assertThat(terminal.fail(ExitStatus.USAGE, "snapshot", "save", work + "/file", "--salvage"))
        .contains("give --registry");
  }

  private void edit(RecordKey key, String value) throws Exception {
    try (Storage storage = LevelDbMaster.open(work);
        StorageSession session = storage.acquire("by hand", Floor.NONE, SOON)) {
      Batch.Builder batch;
      try (Snapshot found = session.snapshot()) {
        batch = Batch.of(found.header());
      }
      session.commit(
          (value == null ? batch.delete(key) : batch.put(key, value.getBytes(UTF_8))).build(),
          SOON);
    }
  }
}
