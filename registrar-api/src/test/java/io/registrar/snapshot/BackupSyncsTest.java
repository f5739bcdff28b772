package io.registrar.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.io.BufferedOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup, and the directory that is made for it, survive a power loss. */
class BackupSyncsTest {
  private final SharedMemory memory = new SharedMemory();
  @TempDir private Path directory;

  @BeforeEach
  void found() throws Exception {
    Registrar.recover(
            memory.open(), RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build())
        .close();
  }

  @Test
  void aSavedAndAReceivedSnapshotAreOnDisk() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);
    Path saved =
        save(new BackupDirectory(disk.root().resolve("new/backups"), "r").next(Instant.EPOCH, 0));
    assertThat(disk.atRisk()).isEmpty();
    receive(saved, disk.root().resolve("received"));
    assertThat(disk.steps()).contains("rename to received");
    assertThat(disk.atRisk()).isEmpty();
  }

  @Test
  void noSnapshotCountsAsSavedAfterAFailureOfTheDisk() throws Throwable {
    Path sent = save(directory.resolve("sent"));
    assertThat(
            WatchedDisk.unreportedFailures(
                directory,
                disk -> {
                  save(disk.root().resolve("saved"));
                  receive(sent, disk.root().resolve("received"));
                }))
        .isEmpty();
  }

  @Test
  void aStreamHasAllOfASnapshotOnReturn() throws Exception {
    Path file = directory.resolve("written");
    try (Storage storage = memory.open();
        Snapshot snapshot = storage.read(Duration.ofMinutes(1));
        OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
      SnapshotHeader written = SnapshotFile.write(snapshot, out, Progress.NONE);
      assertThat(SnapshotFile.verify(file, Progress.NONE).digest()).isEqualTo(written.digest());
    }
  }

  /** The number of records is still that of the header. */
  @Test
  void aRegistryWithAChangedValueReplacesNoBackup() throws Exception {
    Path backup = save(directory.resolve("backup"));
    byte[] whole = Files.readAllBytes(backup);
    try (Storage storage = memory.open();
        StorageSession session = storage.acquire("editor", Floor.NONE, Duration.ofMinutes(1))) {
      RecordKey key = session.snapshot().next().orElseThrow().key();
      Header header = session.snapshot().header();
      session.snapshot().close();
      session.commit(Batch.of(header).put(key, new byte[1]).build(), Duration.ofMinutes(1));
    }
    assertThatThrownBy(() -> save(backup)).isInstanceOf(DamagedException.class);
    assertThat(backup).hasBinaryContent(whole);
  }

  private Path save(Path file) throws Exception {
    try (Storage storage = memory.open();
        Snapshot snapshot = storage.read(Duration.ofMinutes(1))) {
      SnapshotFile.save(snapshot, file, Progress.NONE);
    }
    return file;
  }

  private static void receive(Path from, Path to) throws Exception {
    try (InputStream sent = Files.newInputStream(from)) {
      SnapshotFile.receive(sent, to, Progress.NONE);
    }
  }
}
