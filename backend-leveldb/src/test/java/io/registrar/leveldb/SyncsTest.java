package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.leveldb.internal.files.AcknowledgedMark;
import io.registrar.leveldb.internal.files.PageCache;
import io.registrar.leveldb.internal.files.StoreCheck;
import io.registrar.leveldb.internal.files.TablePadding;
import io.registrar.leveldb.internal.javaengine.JavaEngineFileNames;
import io.registrar.spi.RegistryName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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

  /** Readers see these writes from now on, so their loss must count as damage. */
  @Test
  void aMarkThatLagsAfterAPowerLossCatchesUpAtTheOpening() throws Exception {
    TestStores.smallStore(directory);
    Path files = TestStores.files(directory);
    long acknowledged = StoreCheck.run(files).lastSequence();
    assertThat(AcknowledgedMark.read(files)).hasValue(acknowledged);
    AcknowledgedMark.create(files, 1).close();
    TestStores.open(directory).close();
    assertThat(AcknowledgedMark.read(files)).hasValue(acknowledged);
  }

  @Test
  void theMarkIsSyncedWhenTheStoreIsClosed() throws Exception {
    PageCache.assumeVisible(directory);
    TestStores.smallStore(directory);
    assertThat(PageCache.isDirty(TestStores.files(directory).resolve(AcknowledgedMark.FILE)))
        .isFalse();
  }

  /** Otherwise a power loss could bring the tail back, between older and newer writes. */
  @Test
  void aTornTailIsCutOffOnDisk() throws Exception {
    PageCache.assumeVisible(directory);
    TestStores.smallStore(directory);
    Path files = TestStores.files(directory);
    Path manifest = files.resolve(Files.readString(files.resolve("CURRENT")).strip());
    byte[] whole = Files.readAllBytes(manifest);
    Files.writeString(manifest, "torn", StandardOpenOption.APPEND);
    StoreCheck.run(files).repair();
    assertThat(manifest).hasBinaryContent(whole);
    assertThat(PageCache.isDirty(manifest)).isFalse();
  }

  @Test
  void aPaddedTableIsOnDiskAndTheOldOneWasNeverChanged() throws Exception {
    PageCache.assumeVisible(directory);
    byte[] unpadded = new byte[100];
    Path table = Files.write(directory.resolve("000005.sst"), unpadded);
    Path old = Files.createLink(directory.resolve("old"), table);
    TablePadding.add(table);
    assertThat(table).hasSize(unpadded.length + TablePadding.BYTES);
    assertThat(PageCache.isDirty(table)).isFalse();
    assertThat(old).hasBinaryContent(unpadded);
  }

  @Test
  void everyFailureOfTheDiskIsReported() throws Throwable {
    assertThat(
            WatchedDisk.unreportedFailures(
                directory,
                disk -> {
                  RootDirectory root = new RootDirectory(disk.root(), List.of(1, 2), "--path");
                  root.claim();
                  root.upgrade(2);
                  AcknowledgedMark.create(disk.root(), 1).close();
                  JavaEngineFileNames.setCurrent(disk.root(), 2);
                }))
        .isEmpty();
  }
}
