package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.disk.RealSyncs;
import io.registrar.fixture.disk.WatchedDisk;
import io.registrar.tck.fault.FileDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The syncs reach real files, which {@link PowerLossTest} replaces with a disk in memory. */
class SegmentSyncsTest {
  private static final SegmentSizes SMALL = new SegmentSizes(4096, 1024);
  private static final String FIRST = "current/" + SegmentName.of(1);

  @TempDir private Path directory;
  private WatchedDisk disk;

  @BeforeEach
  void found() throws IOException {
    disk = new WatchedDisk(directory);
    try (SegmentedStore store = open()) {
      store.append(SampleRecords.founded(), List::of);
      store.sync();
    }
  }

  @AfterEach
  void nothingIsLeftAtRisk() {
    assertThat(disk.atRisk()).isSubsetOf("content of lock");
  }

  @Test
  void aFullSegmentIsSyncedBeforeTheNextAppearsAndEndedAfterwards() throws IOException {
    String second = "current/" + SegmentName.of(2);
    try (SegmentedStore store = open()) {
      fill(store, 1);
    }

    assertThat(disk.steps())
        .containsSequence("sync " + FIRST, "create " + second + SegmentName.UNFINISHED)
        .containsSubsequence("rename to " + second, "sync current", "write " + FIRST);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("slow")
  void aNewSegmentsNameIsSyncedThroughTheDirectorysDescriptor() throws Exception {
    try (SegmentedStore store = SegmentedStore.open(directory, SampleRecords.ID, SMALL)) {
      assertThat(RealSyncs.during(() -> fill(store, 1)))
          .containsSubsequence(SegmentName.of(2) + SegmentName.UNFINISHED, ".");
    }
  }

  @Test
  void openingSyncsWhatAKilledProcessLeft() throws IOException {
    Path segment = disk.root().resolve(FIRST);
    byte[] content = Files.readAllBytes(segment);
    Files.delete(segment);
    Files.write(segment, content);

    open().close();
  }

  @Test
  void aTornTailIsClearedOnDisk() throws IOException {
    Path segment = directory.resolve(FIRST);
    byte[] content = Files.readAllBytes(segment);
    FileDamage.flip(segment, content.length / 2, 1);

    open().close();

    assertThat(segment).hasBinaryContent(content);
  }

  /** Its end frame goes where the torn one was, which may have left bytes further on. */
  @Test
  void aSegmentWhoseEndWasTornIsClearedAndEndedAtTheNextOpening() throws IOException {
    Path segment = directory.resolve(FIRST);
    AtomicReference<byte[]> unended = new AtomicReference<>();
    disk.inject(
        step -> {
          if (step.equals("rename to current/" + SegmentName.of(2))) {
            unended.set(Files.readAllBytes(segment));
          }
        });
    try (SegmentedStore store = open()) {
      fill(store, 1);
    }
    byte[] ended = Files.readAllBytes(segment);
    Files.write(segment, unended.get());
    FileDamage.flip(segment, unended.get().length - 1, 1);
    open().close();
    assertThat(segment).hasBinaryContent(ended);
  }

  @Test
  void everyFailureOfTheDiskIsReported(@TempDir Path others) throws Throwable {
    assertThat(
            WatchedDisk.unreportedFailures(
                others,
                broken -> {
                  Path home = broken.root().resolve("log");
                  try (SegmentedStore store = SegmentedStore.open(home, SampleRecords.ID, SMALL)) {
                    store.append(SampleRecords.founded(), List::of);
                    store.sync();
                  }
                  try (SegmentedStore store = SegmentedStore.open(home, SampleRecords.ID, SMALL)) {
                    store.setAside();
                  }
                }))
        .isEmpty();
  }

  @Test
  void aLogThatIsSetAsideStaysSo() throws IOException {
    try (LockedReplicaDirectory home = LockedReplicaDirectory.open(disk.root())) {
      home.setAside();
    }

    assertThat(disk.steps()).contains("rename to set-aside-1");
  }

  @Test
  void aTruncationSyncsWhatMaySupersedeTheSegmentsToBeDeleted() throws IOException {
    try (SegmentedStore store = open()) {
      store.append(List.of(SampleRecords.learned(1, 10)), List::of);
      assertThat(disk.atRisk()).contains("content of " + FIRST);

      store.truncate(SampleRecords.footing(1));
    }
  }

  private static void fill(SegmentedStore store, long position) throws IOException {
    store.append(
        List.of(SampleRecords.accepted(position, 5000)),
        () -> SampleRecords.checkpoint(SampleRecords.ballot(1), 1, 0));
  }

  private SegmentedStore open() throws IOException {
    return SegmentedStore.open(disk.root(), SampleRecords.ID, SMALL);
  }
}
