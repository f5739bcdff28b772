package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.ThisRun;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The real store keeps the bound of {@code docs/replicated-log.md} while snapshots are fetched. */
class LaggingDiskUseTest {
  private static final long BOUND =
      7L * LaggingWorkload.RECORDS * LaggingWorkload.ENTRY
          + 2L * LaggingWorkload.SIZES.segmentBytes();

  static LongStream seeds() {
    return LongStream.range(0, ThisRun.cases(12, 60)).map(i -> ThisRun.seed(1) + i);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void staysWithinTheBoundAndKeepsWhatItFetches(long seed) throws IOException {
    Random random = new Random(new Random(seed).nextLong());
    try (LaggingWorkload replica = new LaggingWorkload(random)) {
      for (int attempts = random.nextInt(30); attempts > 0; attempts--) {
        replica.beginFetch(); // a new member, which has no log yet
      }
      replica.installSnapshot();
      for (int run = 0; run < 5; run++) {
        int kind = random.nextInt(4);
        for (int times = 1 + random.nextInt(8); times > 0; times--) {
          switch (kind) {
            case 0 -> replica.follow();
            case 1 -> replica.dropSnapshot();
            case 2 -> replica.installSnapshot();
            default -> {
              replica.beginFetch();
              replica.beginFetch();
              replica.installSnapshot();
            }
          }
          replica.assertLogIsWhole();
        }
      }
      assertThat(replica.mostBytes()).as("seed %s", seed).isLessThanOrEqualTo(BOUND);
    }
  }

  /** Release 1.9.0 deleted nothing after a dropped snapshot. */
  @Test
  void aStoreThatKeptEverythingSinceADroppedSnapshotShrinksWhenOpened() throws IOException {
    MemoryDisk disk = new MemoryDisk();
    try (SegmentedStore store =
        SegmentedStore.open(disk, SampleRecords.ID, LaggingWorkload.SIZES)) {
      store.append(SampleRecords.founded(), List::of);
      store.append(
          List.of(
              new DurableRecord.Staging(SampleRecords.footing(5)),
              new DurableRecord.Staged(new Position(5), SampleRecords.entry(5, 1))),
          List::of);
      for (long position = 1; position <= 200; position++) {
        List<DurableRecord> checkpoint =
            SampleRecords.checkpoint(SampleRecords.ballot(1), position, position);
        store.append(
            List.of(SampleRecords.learned(position, LaggingWorkload.ENTRY)), () -> checkpoint);
      }
    }
    assertThat(disk.names()).hasSizeGreaterThan(10);
    try (SegmentedStore store =
        SegmentedStore.open(disk, SampleRecords.ID, LaggingWorkload.SIZES)) {
      LaggingWorkload.deleteObsoleteSegments(store);
      assertThat(disk.names()).hasSize(2);
    }
  }
}
