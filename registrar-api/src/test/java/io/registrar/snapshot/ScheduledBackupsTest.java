package io.registrar.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.memory.InMemoryStorage;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.NoteDecision;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ScheduledBackupsTest {
  private static final Clock NOW = Clock.systemUTC();

  @TempDir private Path directory;
  private final InMemoryStorage storage = new InMemoryStorage();

  private Registrar lead() throws Exception {
    return Registrar.recover(
        storage, RegistrarOptions.leading(new MasterInfo("m", "h", "", "1")).build());
  }

  private Path backups() {
    return directory.resolve("backups");
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(backups())) {
      return files.sorted().toList();
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  private ScheduledBackups started(Registrar registrar, Duration interval, Clock clock) {
    return ScheduledBackups.start(registrar, new BackupOptions(backups(), interval, 2), clock);
  }

  @Test
  void theNewestAreKeptAndEachIsWhole() throws Exception {
    Files.createDirectory(backups());
    Path foreign = Files.createFile(backups().resolve("registry-of-somebody-else.snapshot"));
    try (Registrar registrar = lead();
        ScheduledBackups often = started(registrar, Duration.ofMillis(20), NOW)) {
      await().until(() -> registrar.registry().version() > 6);
      await().until(() -> files().size() == 3);
    }
    assertThat(foreign).exists();
    for (Path file : files()) {
      if (!file.equals(foreign)) {
        assertThat(SnapshotFile.verify(file, Progress.NONE).records()).isPositive();
      }
    }
  }

  @Test
  void futureDatedBackupOutlivesNoLaterBackup() throws Exception {
    Clock ahead = Clock.offset(NOW, Duration.ofDays(30));
    try (Registrar wrong = lead();
        ScheduledBackups often = started(wrong, Duration.ofMillis(20), ahead)) {
      await().until(() -> wrong.registry().version() > 6);
    }
    long before = storage.read(Duration.ofSeconds(10)).version();
    try (Registrar right = lead();
        ScheduledBackups often = started(right, Duration.ofMillis(20), NOW)) {
      await().until(() -> right.registry().version() > before + 6);
    }
    assertThat(files()).isNotEmpty();
    for (Path file : files()) {
      assertThat(SnapshotFile.verify(file, Progress.NONE).version()).isGreaterThan(before);
    }
  }

  @Test
  void afterARollbackTheOldestGoFirstThoughTheirVersionsAreHigher() throws Exception {
    Path first = backUpOnceAt(0);
    List<Path> lost = List.of(lostBackup(first, "2", 100), lostBackup(first, "1", 101));
    Path second = backUpOnceAt(-1);
    assertThat(files()).containsExactlyInAnyOrder(lost.get(0), lost.get(1), second);
    Path third = backUpOnceAt(-2);
    assertThat(files()).containsExactlyInAnyOrder(lost.get(1), second, third);
    Path fourth = backUpOnceAt(-3);
    assertThat(files()).containsExactlyInAnyOrder(second, third, fourth);
  }

  /** A backup beside this one, with a version that the registry has not reached. */
  private Path lostBackup(Path beside, String name, int commits) throws Exception {
    Path file = Path.of(beside.toString().replace(".snapshot", name + ".snapshot"));
    try (Registrar other =
        Registrar.recover(
            new InMemoryStorage(),
            RegistrarOptions.leading(new MasterInfo("m", "h", "", "1")).build())) {
      for (int i = 0; i < commits; i++) {
        other.applyAndWait(new NoteDecision("noted", "member", "1", ""), Principal.MASTER).result();
      }
      try (Snapshot snapshot = other.snapshot()) {
        SnapshotFile.save(snapshot, file, Progress.NONE);
      }
    }
    return file;
  }

  /** Leads for one backup, keeping three. A time before the last backup's makes it due as well. */
  private Path backUpOnceAt(int day) throws Exception {
    Clock clock = Clock.fixed(Instant.EPOCH.plus(Duration.ofDays(100 + day)), ZoneOffset.UTC);
    BackupOptions three = new BackupOptions(backups(), Duration.ofHours(1), 3);
    try (Registrar registrar = lead();
        ScheduledBackups hourly = ScheduledBackups.start(registrar, three, clock)) {
      await()
          .until(
              () ->
                  LastBackup.of(registrar.registry())
                      .filter(last -> last.at().equals(clock.instant()))
                      .isPresent());
      await().until(() -> files().size() <= 3);
      return Path.of(LastBackup.of(registrar.registry()).orElseThrow().file());
    }
  }

  @Test
  void aClockThatShowsATimeAgainOverwritesNoBackup() throws Exception {
    Path first = backUpOnceAt(0);
    Path second = backUpOnceAt(1);
    Path third = backUpOnceAt(0);
    assertThat(files()).containsExactlyInAnyOrder(first, second, third);
  }

  @Test
  void nextLeaderKeepsTheSchedule() throws Exception {
    try (Registrar first = lead();
        ScheduledBackups hourly = started(first, Duration.ofHours(1), NOW)) {
      await().until(() -> LastBackup.of(first.registry()).isPresent());
    }
    List<Path> made = files();
    assertThat(made).hasSize(1);
    try (Registrar second = lead()) {
      LastBackup last = LastBackup.of(second.registry()).orElseThrow();
      assertThat(last.file()).isEqualTo(made.get(0).toString());
      try (ScheduledBackups early = started(second, Duration.ofHours(1), NOW)) {
        assertThat(early.untilDue()).isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
      }
      Clock later = Clock.offset(NOW, Duration.ofHours(1));
      try (ScheduledBackups due = started(second, Duration.ofHours(1), later)) {
        await().until(() -> files().size() == 2);
      }
    }
  }

  @Test
  void aDirectoryThatCannotBeWrittenHarmsNoCommitAndIsTriedAgain() throws Exception {
    Files.createFile(backups());
    try (Registrar registrar = lead();
        ScheduledBackups often = started(registrar, Duration.ofMillis(20), NOW)) {
      AgentInfo info = new AgentInfo("h", 5051, Map.of(), Map.of());
      registrar.applyAndWait(new AdmitAgent("a1", info), Principal.MASTER).result();
      assertThat(LastBackup.of(registrar.registry())).isEmpty();
      Files.delete(backups());
      await().until(() -> LastBackup.of(registrar.registry()).isPresent());
    }
  }

  record Unreadable(String at) {}

  @Test
  void anUnreadableRecordOfTheLastBackupIsReplaced() throws Exception {
    RecordType<Unreadable> type =
        RecordType.json(LastBackup.TYPE.kind(), Unreadable.class, value -> "last");
    try (Registrar first = lead()) {
      first
          .applyAndWait(
              edit -> {
                edit.put(type, new Unreadable("yesterday"));
                return true;
              },
              Principal.MASTER)
          .result();
    }
    try (Registrar second = lead();
        ScheduledBackups hourly = started(second, Duration.ofHours(1), NOW)) {
      await().until(() -> LastBackup.of(second.registry()).isPresent());
    }
    assertThat(files()).hasSize(1);
  }
}
