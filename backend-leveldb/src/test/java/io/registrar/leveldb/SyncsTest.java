package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.spi.RegistryName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The syncs of the files that we write beside LevelDB's own. */
class SyncsTest {
  @TempDir private Path directory;

  @Test
  void newDirectoriesAndEachFormatAreOnDisk() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);

    RootDirectory root = new RootDirectory(disk.root().resolve("a/b"), List.of(1, 2), "--path");
    StoreDirectory.prepare(root, RegistryName.DEFAULT);
    assertThat(disk.atRisk()).isEmpty();

    root.upgrade(2);
    assertThat(disk.steps()).endsWith("rename to a/b/FORMAT", "sync a/b");
    assertThat(disk.atRisk()).isEmpty();
  }

  @Test
  void aNewMarkIsOnDisk() throws Exception {
    WatchedDisk disk = new WatchedDisk(directory);

    try (AcknowledgedMark mark = AcknowledgedMark.create(disk.root(), 1)) {
      assertThat(disk.steps()).contains("rename to ACKNOWLEDGED");
      assertThat(disk.atRisk()).isEmpty();
    }
  }

  @Test
  void theNamesOfTheEnginesFilesAreSyncedAtEachOpening() throws Exception {
    TestStores.open(directory).close();
    WatchedDisk disk = new WatchedDisk(directory);

    TestStores.open(disk.root()).close();

    String files = "registry.leveldb/registry.db";
    assertThat(disk.steps())
        .containsSubsequence("sync " + files, "write " + files + "/ACKNOWLEDGED");
  }
}
