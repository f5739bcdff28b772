package io.registrar.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup, and the directory that is made for it, survive a power loss. */
class BackupSyncsTest {
  @TempDir private Path directory;

  @Test
  void aSavedAndAReceivedSnapshotAreOnDisk() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);

    Path saved =
        new BackupDirectory(disk.root().resolve("new/backups"), "r").next(Instant.EPOCH, 0);
    SharedMemory memory = new SharedMemory();
    Registrar.recover(
            memory.open(), RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build())
        .close();
    try (Storage storage = memory.open();
        Snapshot snapshot = storage.read(Duration.ofMinutes(1))) {
      SnapshotFile.save(snapshot, saved, Progress.NONE);
    }
    assertThat(disk.atRisk()).isEmpty();

    try (InputStream sent = Files.newInputStream(saved)) {
      SnapshotFile.receive(sent, disk.root().resolve("received"), Progress.NONE);
    }
    assertThat(disk.steps()).contains("rename to received");
    assertThat(disk.atRisk()).isEmpty();
  }
}
