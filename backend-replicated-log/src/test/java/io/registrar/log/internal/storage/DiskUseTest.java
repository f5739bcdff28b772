package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A log that is cut again and again stays within a small multiple of what it keeps. */
class DiskUseTest {
  private static final SegmentSizes SMALL = new SegmentSizes(16_384, 4096);
  private static final int ENTRY = 300;
  private static final int LIVE = 100;

  @Test
  void staysWithinTwiceWhatIsKeptAndTwoSegments() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    try (SegmentedStore store = SegmentedStore.open(disk, SampleRecords.ID, SMALL)) {
      store.append(SampleRecords.founded(), List::of);
      for (long position = 1; position <= 20_000; position++) {
        long now = position;
        long begin = Math.max(1, now / LIVE * LIVE - LIVE);
        store.append(
            List.of(SampleRecords.learned(position, ENTRY)),
            () -> SampleRecords.checkpoint(SampleRecords.ballot(1), begin, now));
        store.deleteObsoleteSegment();
        if (position % LIVE == 0) {
          store.truncate(SampleRecords.footing(begin));
          assertThat(bytes(disk))
              .as("at %s", position)
              .isLessThan(2L * 2 * LIVE * (ENTRY + 150) + 2 * 16_384);
        }
      }
      assertThat(store.read(new Position(20_000), new Position(20_000), 1)).hasSize(1);
    }
  }

  @Test
  void aSegmentGrowsWithoutSyncsOfItsOwn() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    SegmentSizes sizes = new SegmentSizes(1 << 20, 4096);
    try (SegmentedStore store = SegmentedStore.open(disk, SampleRecords.ID, sizes)) {
      store.append(SampleRecords.founded(), List::of);
      long before = disk.syncs();
      for (long position = 1; position <= 200; position++) {
        store.append(List.of(SampleRecords.learned(position, 1000)), List::of);
        store.sync();
      }
      assertThat(disk.syncs() - before).isEqualTo(200);
    }
  }

  private static long bytes(MemoryDisk disk) {
    return disk.names().stream().mapToLong(name -> disk.content(name).length).sum();
  }
}
