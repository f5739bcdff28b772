package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.registrar.log.internal.consensus.model.DurableRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What a store has synced is not put at risk by a write that it cannot finish, or must not make.
 */
class UnfinishedWritesTest {
  private static final SegmentSizes SIZES = new SegmentSizes(1 << 20, 1024);

  private final MemoryDisk disk = new MemoryDisk();

  /** A file whose frames reach its end counts as truncated, so its size is synced first. */
  @Test
  void thePowerMayGoWhileTheFileGrowsForAWrite() throws IOException {
    Random random = new Random(1);
    for (MemoryDisk left : cutShort(20_000)) {
      for (int loss = 0; loss < 20; loss++) {
        assertSurvives(left.afterPowerLoss(MemoryFile.Survival.SOME_BLOCKS, random));
      }
    }
  }

  /** Of two syncs of a directory, only the first may be told that it could not be written. */
  @Test
  void afterAFailedSyncOfTheDirectoryNoSegmentIsAddedOrDeleted() throws IOException {
    for (boolean adding : List.of(true, false)) {
      MemoryDisk broken = new MemoryDisk();
      for (String name : List.of(SegmentName.of(1), SegmentName.of(2), "third", "fourth")) {
        broken.put(name, new MemoryFile());
      }
      SegmentRange range = new SegmentRange(broken, 1);
      range.keepFrom(2);
      broken.failAt(2);
      assertThatIOException()
          .isThrownBy(adding ? () -> range.add("third", 3) : range::deleteOldest);

      assertThatIOException().isThrownBy(() -> range.add("fourth", 4));
      assertThatIOException().isThrownBy(range::deleteOldest);
      assertThat(broken.steps()).isEqualTo(2);
    }
  }

  @Test
  void aClosedStoreReportsNoSyncAndChangesNothing() throws IOException {
    SegmentedStore store = founded(disk);
    store.append(List.of(SampleRecords.promised(1)), List::of);
    store.close();
    long steps = disk.steps();

    assertThatIOException().isThrownBy(store::sync);
    assertThatIOException().isThrownBy(() -> store.append(SampleRecords.founded(), List::of));
    assertThatIOException().isThrownBy(store::setAside);
    assertThat(disk.steps()).isEqualTo(steps);
  }

  /** Its directory may hold a new log by then, whose segments have the same names. */
  @Test
  void nothingIsDeletedFromALogThatWasClosed() throws IOException {
    Segments segments = Segments.none(disk, SampleRecords.ID, new SegmentSizes(4096, 1024));
    segments.append(List.of(SampleRecords.accepted(1, 5000)), SampleRecords::founded);
    segments.truncate(SampleRecords.footing(2).base().begin());
    segments.close();

    assertThat(segments.deleteObsoleteSegment()).isFalse();
    assertThat(disk.names()).contains(SegmentName.of(1));
  }

  @Test
  void noLogIsBegunBesideFilesThatMayBeOne() {
    disk.put("00000001.of-a-later-release", new MemoryFile());

    assertThatIOException().isThrownBy(() -> open(disk)).withMessageContaining("later-release");
  }

  @Test
  void noSegmentReplacesAnother(@TempDir Path directory) throws IOException {
    Path segment = Files.writeString(directory.resolve("segment"), "synced");
    Files.createFile(directory.resolve("next"));

    assertThatIOException().isThrownBy(() -> new NioDirectory(directory).rename("next", "segment"));
    assertThat(segment).hasContent("synced");
  }

  /** The disk at each step of writing and syncing an entry of this size. */
  private static List<MemoryDisk> cutShort(int bytes) throws IOException {
    List<DurableRecord> entry = List.of(SampleRecords.accepted(1, bytes));
    List<MemoryDisk> disks = new ArrayList<>();
    while (true) {
      MemoryDisk dying = new MemoryDisk();
      try (SegmentedStore store = founded(dying)) {
        dying.losePowerAt(dying.steps() + disks.size() + 1);
        store.append(entry, List::of);
        store.sync();
        assertThat(disks).isNotEmpty();
        return disks;
      } catch (MemoryDisk.PowerLoss expected) {
        disks.add(dying);
      }
    }
  }

  private static void assertSurvives(MemoryDisk left) throws IOException {
    try (SegmentedStore store = open(left)) {
      assertThat(store.damagedRegions()).isEmpty();
      assertThat(SampleRecords.all(store.survived())).containsSequence(SampleRecords.founded());
    }
  }

  private static SegmentedStore founded(MemoryDisk on) throws IOException {
    SegmentedStore store = open(on);
    store.append(SampleRecords.founded(), List::of);
    store.sync();
    return store;
  }

  private static SegmentedStore open(MemoryDisk on) throws IOException {
    return SegmentedStore.open(on, SampleRecords.ID, SIZES);
  }
}
