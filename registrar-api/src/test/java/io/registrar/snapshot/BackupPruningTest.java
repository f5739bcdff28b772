package io.registrar.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.internal.base.disk.PendingFile;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup is deleted only once a newer one of the same registry is on disk and recorded. */
class BackupPruningTest {
  private final SharedMemory memory = new SharedMemory();
  @TempDir private Path directory;
  private WatchedDisk disk;
  private Registrar registrar;
  private Path old;

  @BeforeEach
  void leadBesideAnOldBackup() throws Exception {
    disk = new WatchedDisk(directory);
    registrar = lead();
    try (Snapshot snapshot = registrar.snapshot()) {
      String registry = SnapshotHeader.of(snapshot, Instant.EPOCH, Selection.ALL).registry();
      old = new BackupDirectory(directory, registry).next(Instant.EPOCH, 0);
      SnapshotFile.save(snapshot, old, Progress.NONE);
    }
  }

  @AfterEach
  void close() {
    registrar.close();
  }

  @Test
  void onlyOurOwnReadableBackupsAndLeftoversAreDeleted() throws Exception {
    Path partial = Files.createFile(Path.of(old + ".1" + PendingFile.SUFFIX));
    List<Path> others =
        List.of(
            Files.copy(old, directory.resolve("registry-other-1" + BackupDirectory.SUFFIX)),
            Files.createFile(directory.resolve("registry-other-1" + PendingFile.SUFFIX)),
            Files.copy(old, Path.of(old + ".kept")),
            Files.writeString(Path.of(old + BackupDirectory.SUFFIX), "of a later format"));
    try (ScheduledBackups backups = keepingOne()) {
      await()
          .pollInterval(Duration.ofMillis(5))
          .atMost(Duration.ofMinutes(1))
          .until(() -> Files.notExists(old));
    }
    assertThat(partial).doesNotExist();
    assertThat(others).allMatch(Files::exists);
    Path made = Path.of(LastBackup.of(registrar.registry()).orElseThrow().file());
    assertThat(made).exists();
    assertThat(disk.steps())
        .containsSubsequence(
            "rename to " + made.getFileName(), "sync .", "delete " + old.getFileName());
  }

  @ParameterizedTest
  @ValueSource(strings = {"write ", "sync registry", "rename to ", "sync ."})
  void aBackupThatFailsIsNotRecordedAndReplacesNone(String failing) throws Exception {
    CountDownLatch reached = new CountDownLatch(1);
    disk.inject(
        step -> {
          if (step.startsWith(failing)) {
            reached.countDown();
            throw new IOException("Input/output error");
          }
        });
    try (ScheduledBackups backups = keepingOne()) {
      assertThat(reached.await(1, TimeUnit.MINUTES)).isTrue();
    }
    assertThat(LastBackup.of(registrar.registry())).isEmpty();
    assertThat(old).exists();
  }

  /** What it finds in a shared directory may be its successor's. */
  @Test
  void aLeaderThatIsDeposedDuringABackupDeletesNothing() throws Exception {
    disk.inject(
        step -> {
          if (step.startsWith("rename to ")) {
            lead().close();
          }
        });
    try (ScheduledBackups backups = keepingOne()) {
      await()
          .pollInterval(Duration.ofMillis(5))
          .atMost(Duration.ofMinutes(1))
          .until(() -> registrar.terminated().toCompletableFuture().isDone());
    }
    assertThat(old).exists();
  }

  /** Leftovers may be what fills the disk, so they cannot wait for a backup that succeeds. */
  @Test
  void leftoversOfKilledMastersMakeRoomForTheNextBackup() throws Exception {
    Path partial = Files.createFile(Path.of(old + ".1" + PendingFile.SUFFIX));
    disk.inject(
        step -> {
          if (step.startsWith("write ") && Files.exists(partial)) {
            throw new IOException("No space left on device");
          }
        });
    try (ScheduledBackups backups = keepingOne()) {
      await()
          .pollInterval(Duration.ofMillis(5))
          .atMost(Duration.ofMinutes(1))
          .until(() -> LastBackup.of(registrar.registry()).isPresent());
    }
  }

  @Test
  void aLeftoverThatCannotBeDeletedStopsNeitherBackupsNorPruning() throws Exception {
    Files.createDirectories(Path.of(old + ".1" + PendingFile.SUFFIX, "not empty"));
    try (ScheduledBackups backups = keepingOne()) {
      await()
          .pollInterval(Duration.ofMillis(5))
          .atMost(Duration.ofMinutes(1))
          .until(() -> Files.notExists(old));
    }
  }

  @Test
  void aDeposedLeaderSparesTheBackupThatItsSuccessorIsWriting() throws Exception {
    Path partial = Files.createFile(Path.of(old + ".1" + PendingFile.SUFFIX));
    lead().close();
    try (ScheduledBackups backups = keepingOne()) {
      registrar.terminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
    assertThat(partial).exists();
  }

  @Test
  void noBackupTakesTheLastOfTheDisk() throws IOException {
    long free = Files.getFileStore(directory).getUsableSpace();
    assertThatIOException()
        .isThrownBy(() -> new BackupDirectory(directory, "r").next(Instant.EPOCH, 2 * free))
        .withMessageContaining("MiB free");
  }

  private ScheduledBackups keepingOne() {
    return ScheduledBackups.start(
        registrar, new BackupOptions(disk.root(), Duration.ofHours(1), 1), Clock.systemUTC());
  }

  private Registrar lead() {
    return assertDoesNotThrow(
        () ->
            Registrar.recover(
                memory.open(), RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build()));
  }
}
