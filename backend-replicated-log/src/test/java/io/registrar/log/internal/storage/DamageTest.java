package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Synced bytes that have changed or gone are noticed; an end that was never synced is no damage.
 */
class DamageTest {
  private static final SegmentSizes SMALL = new SegmentSizes(2048, 512);
  private static final String FIRST = SegmentName.of(1);

  private final MemoryDisk disk = new MemoryDisk();
  private final List<DurableRecord> written = new ArrayList<>();

  private SegmentedStore open(MemoryDisk on) throws IOException {
    return SegmentedStore.open(on, SampleRecords.ID, SMALL);
  }

  private void append(SegmentedStore store, DurableRecord... records) throws IOException {
    written.addAll(List.of(records));
    store.append(
        List.of(records),
        () -> {
          List<DurableRecord> checkpoint = SampleRecords.checkpoint(SampleRecords.ballot(1), 1, 1);
          written.addAll(checkpoint);
          return checkpoint;
        });
  }

  /** Two full segments and one begun. */
  private void fill() throws IOException {
    try (SegmentedStore store = open(disk)) {
      append(store, SampleRecords.founded().toArray(DurableRecord[]::new));
      for (long position = 1; position <= 9; position++) {
        append(store, SampleRecords.accepted(position, 300));
        store.sync();
      }
      append(store, SampleRecords.promised(8), SampleRecords.promised(9));
      store.sync();
    }
    assertThat(disk.names()).hasSize(3);
  }

  private boolean isNoticed(MemoryDisk damaged) throws IOException {
    try (SegmentedStore store = open(damaged)) {
      if (store.damage().kind() == Damage.Kind.LOST) {
        return true;
      }
      assertThat(SampleRecords.all(store.survived())).isEqualTo(written);
      return false;
    }
  }

  @Test
  @Tag("slow")
  void aChangedByteIsNoticedWhereverItIsOrChangesNothing() throws IOException {
    fill();
    int noticed = 0;
    for (String name : disk.names()) {
      byte[] content = disk.content(name);
      int end = endOfFrames(content);
      // Behind the frames are zeros, which are all alike: every hundredth is enough.
      for (int at = 0; at < content.length; at += at < end + 40 ? 1 : 100) {
        byte[] changed = content.clone();
        changed[at] ^= (byte) (1 << at % 8);
        MemoryDisk damaged = disk.copy();
        damaged.put(name, MemoryFile.of(changed));
        noticed += isNoticed(damaged) ? 1 : 0;
      }
    }
    // Nearly all of what was written: between frames and behind the last one are zeros.
    assertThat(noticed).isGreaterThan(9 * 300);
  }

  @Test
  void aFileThatIsCutOffIsNoticedOrHasLostNothing() throws IOException {
    fill();
    for (String name : disk.names()) {
      byte[] content = disk.content(name);
      int noticed = 0;
      for (int length = 0; length < content.length; length += 23) {
        MemoryDisk damaged = disk.copy();
        damaged.put(name, MemoryFile.of(Arrays.copyOf(content, length)));
        noticed += isNoticed(damaged) ? 1 : 0;
      }
      assertThat(noticed).as(name).isPositive();
    }
  }

  @Test
  void aMissingFileIsNoticed() throws IOException {
    fill();
    for (String name : List.of(SegmentName.of(2), SegmentName.of(3))) {
      MemoryDisk damaged = disk.copy();
      damaged.remove(name);
      assertThat(isNoticed(damaged)).as(name).isTrue();
    }
  }

  @Test
  void missingFirstSegmentIsDetectedOnRead() throws IOException {
    fill();
    disk.remove(FIRST);
    try (SegmentedStore store = open(disk)) {
      assertThat(SampleRecords.all(store.survived()))
          .doesNotContain(SampleRecords.accepted(1, 300));
      assertThatThrownBy(() -> store.read(new Position(1), new Position(9), 1))
          .isInstanceOf(DamagedEntryException.class);
    }
  }

  @Test
  void anEarlierStateOfAPageIsNoticed() throws IOException {
    fill();
    try (SegmentedStore store = open(disk)) {
      for (long position = 10; position <= 12; position++) {
        append(store, SampleRecords.accepted(position, 200));
        store.sync();
      }
    }
    String last = SegmentName.of(3);
    byte[] content = disk.content(last);
    // The block as it was before the records in it, while later ones are there.
    Arrays.fill(content, 512, 1024, (byte) 0);
    disk.put(last, MemoryFile.of(content));
    assertThat(isNoticed(disk)).isTrue();
  }

  @Test
  void tornTailIsDropped() throws IOException {
    try (SegmentedStore store = open(disk)) {
      append(store, SampleRecords.founded().toArray(DurableRecord[]::new));
      store.sync();
    }
    int begin = endOfFrames();
    List<DurableRecord> synced = List.copyOf(written);
    try (SegmentedStore store = open(disk)) {
      append(
          store,
          SampleRecords.accepted(1, 100),
          SampleRecords.accepted(2, 0),
          SampleRecords.promised(3));
    }
    int end = endOfFrames();
    byte[] content = disk.content(FIRST);
    for (int cut = begin; cut <= end; cut++) {
      byte[] torn = content.clone();
      Arrays.fill(torn, cut, end, (byte) 0);
      MemoryDisk left = disk.copy();
      left.put(FIRST, MemoryFile.of(torn));
      try (SegmentedStore store = open(left)) {
        assertThat(store.damage()).as("cut at %s", cut).isEqualTo(Damage.none());
        List<DurableRecord> survived = SampleRecords.all(store.survived());
        assertThat(survived).as("cut at %s", cut).startsWith(synced.toArray(DurableRecord[]::new));
        assertThat(written).startsWith(survived.toArray(DurableRecord[]::new));
      }
    }
  }

  private int endOfFrames() {
    return endOfFrames(disk.content(FIRST));
  }

  private static int endOfFrames(byte[] content) {
    int end = content.length;
    while (content[end - 1] == 0) {
      end--;
    }
    return end;
  }

  @Test
  void droppedTailDoesNotReappear() throws IOException {
    try (SegmentedStore store = open(disk)) {
      append(store, SampleRecords.founded().toArray(DurableRecord[]::new));
      store.sync();
    }
    int begin = endOfFrames();
    try (SegmentedStore store = open(disk)) {
      append(store, SampleRecords.promised(3), SampleRecords.promised(4));
    }
    byte[] content = disk.content(FIRST);
    // The first of two is lost, the second is there: neither was synced.
    Arrays.fill(content, begin, (int) Frame.nextOffset(begin) + Frame.HEADER, (byte) 0);
    disk.put(FIRST, MemoryFile.of(content));
    try (SegmentedStore store = open(disk)) {
      assertThat(SampleRecords.all(store.survived())).isEqualTo(SampleRecords.founded());
      store.append(List.of(SampleRecords.promised(5)), List::of);
      store.sync();
    }
    try (SegmentedStore store = open(disk)) {
      assertThat(SampleRecords.all(store.survived()))
          .hasSize(4)
          .endsWith(SampleRecords.promised(5));
    }
  }

  @Test
  void bytesOfAnEarlierFileAreNotTakenForRecords() throws IOException {
    MemoryDisk earlier = new MemoryDisk();
    try (SegmentedStore store = open(earlier)) {
      store.append(SampleRecords.founded(), List::of);
      store.append(List.of(SampleRecords.promised(3), SampleRecords.promised(4)), List::of);
      store.sync();
    }
    try (SegmentedStore store = open(disk)) {
      append(store, SampleRecords.founded().toArray(DurableRecord[]::new));
      store.sync();
    }
    int end = endOfFrames();
    byte[] content = disk.content(FIRST);
    byte[] old = earlier.content(FIRST);
    System.arraycopy(old, end, content, end, old.length - end);
    disk.put(FIRST, MemoryFile.of(content));
    assertThat(isNoticed(disk)).isTrue();
  }

  @Test
  void unknownFormatIsRefusedWithAMessage() throws IOException {
    fill();
    mustRefuse(SegmentHeader.FORMAT + 1, "start the version that wrote it, or a later one");
    mustRefuse(SegmentHeader.FORMAT - 1, "start the version that wrote it");
  }

  private void mustRefuse(int format, String advice) {
    ByteBuffer other = ByteBuffer.wrap(disk.content(FIRST)).putInt(8, format);
    other.putInt(12, SegmentChecksum.of(0, 0, other.array(), 0, 12));
    disk.put(FIRST, MemoryFile.of(other.array()));
    assertThatThrownBy(() -> open(disk))
        .isInstanceOf(IncompatibleStoreException.class)
        .hasMessageContaining("format " + format)
        .hasMessageContaining("reads format " + SegmentHeader.FORMAT)
        .hasMessageContaining(FIRST)
        .hasMessageEndingWith(": " + advice);
  }
}
