package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.paxos.Position;
import org.junit.jupiter.api.Test;

/** No segment becomes obsolete while it holds an entry of the log, or of an unfinished snapshot. */
class EntryIndexTest {
  private final EntryIndex index = new EntryIndex();

  @Test
  void theOldLogIsNeededUntilTheSnapshotIsInstalled() {
    note(1, SampleRecords.learned(1, 1));
    note(2, new DurableRecord.Staging(SampleRecords.footing(20)));
    note(2, staged(20));
    assertThat(index.firstSegment()).hasValue(1);

    note(3, new DurableRecord.Installed(SampleRecords.footing(20)));
    assertThat(index.firstSegment()).hasValue(2);
  }

  @Test
  void aHoldOutlastsATruncationAndAFetchedSnapshot() {
    note(1, SampleRecords.learned(1, 1));
    note(2, SampleRecords.learned(2, 1));
    assertThat(index.hold().release()).as("it has kept nothing").isFalse();
    RecordStore.Hold early = index.hold();
    note(2, new DurableRecord.Truncated(SampleRecords.footing(2)));
    RecordStore.Hold late = index.hold();
    note(3, new DurableRecord.Staging(SampleRecords.footing(20)));
    note(3, staged(20));
    note(3, new DurableRecord.Installed(SampleRecords.footing(20)));
    assertThat(index.find(new Position(1))).isPresent();
    assertThat(index.firstSegment()).hasValue(1);

    assertThat(early.release()).isTrue();
    assertThat(index.find(new Position(2))).isPresent();
    assertThat(late.release()).isTrue();
    assertThat(late.release()).isFalse();
    assertThat(index.find(new Position(2))).isEmpty();
    assertThat(index.firstSegment()).hasValue(3);
  }

  @Test
  void anUnfinishedSnapshotIsNeededUntilAnotherBegins() {
    note(1, new DurableRecord.Staging(SampleRecords.footing(20)));
    note(1, staged(20));
    note(2, new DurableRecord.Staging(SampleRecords.footing(20))); // of a checkpoint
    note(2, SampleRecords.learned(1, 1));
    assertThat(index.firstSegment()).hasValue(1);

    note(3, new DurableRecord.Staging(SampleRecords.footing(30)));
    assertThat(index.firstSegment()).hasValue(2);
  }

  @Test
  void anUnfinishedSnapshotIsNeededUntilTheLogIsTruncatedAtItsBegin() {
    note(1, new DurableRecord.Staging(SampleRecords.footing(20)));
    note(1, staged(20));
    note(2, new DurableRecord.Truncated(SampleRecords.footing(19)));
    note(2, SampleRecords.learned(20, 1));
    assertThat(index.firstSegment()).hasValue(1);

    note(3, new DurableRecord.Truncated(SampleRecords.footing(20)));
    assertThat(index.firstSegment()).hasValue(2);
  }

  @Test
  void aTruncationKeepsItsFirstPositionAndTheOldestSegmentOfAny() {
    note(1, SampleRecords.learned(1, 1));
    note(2, SampleRecords.learned(2, 1));
    note(3, SampleRecords.accepted(3, 1));
    note(3, new DurableRecord.Truncated(SampleRecords.footing(2)));
    assertThat(index.firstSegment()).hasValue(2);

    note(4, SampleRecords.learned(2, 1));
    assertThat(index.firstSegment()).hasValue(3);
  }

  private void note(long segment, DurableRecord durable) {
    index.note(new LocatedRecord(segment, 0, 1, durable));
  }

  private static DurableRecord staged(long position) {
    return new DurableRecord.Staged(new Position(position), SampleRecords.entry(position, 1));
  }
}
