package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.port.IncompatibleStoreException;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Segments of this release, and the next one, which would begin them in a newer format. */
class SegmentFormatsTest {
  private static final int NEXT = SegmentHeader.FORMAT + 1;
  private static final SegmentSizes SMALL = new SegmentSizes(4096, 1024);

  private final MemoryDisk disk = new MemoryDisk();
  private final List<DurableRecord> written = new ArrayList<>();

  private SegmentedStore open() throws IOException {
    return SegmentedStore.open(disk, SampleRecords.ID, SMALL);
  }

  private void append(SegmentedStore store, DurableRecord... records) throws IOException {
    store.append(List.of(records), List::of);
    store.sync();
    written.addAll(List.of(records));
  }

  /** As the next release would have begun that segment. */
  private void begunByNext(long segment) throws IOException {
    String name = SegmentName.of(segment);
    byte[] content = disk.content(name);
    SegmentHeader now = SegmentHeader.decode(content, Path.of(name), NEXT).orElseThrow();
    byte[] header =
        new SegmentHeader(NEXT, now.member(), now.number(), now.firstSequence(), now.salt())
            .encode();
    System.arraycopy(header, 0, content, 0, header.length);
    disk.put(name, MemoryFile.of(content));
  }

  @Test
  void theNextReleaseReadsBothAndWritesOn() throws IOException {
    try (SegmentedStore store = open()) {
      append(store, SampleRecords.founded().toArray(DurableRecord[]::new));
      for (int position = 1; position <= 6; position++) {
        append(store, SampleRecords.accepted(position, 1500));
      }
    }
    assertThat(disk.names()).hasSizeGreaterThan(2);
    disk.know(NEXT);
    begunByNext(2);
    for (int position = 7; position <= 9; position++) {
      try (SegmentedStore store = open()) {
        assertThat(store.damage()).isEqualTo(Damage.none());
        assertThat(SampleRecords.all(store.survived())).isEqualTo(written);
        assertThat(store.read(new Position(1), new Position(position - 1), 1 << 20))
            .hasSize(position - 1);
        append(store, SampleRecords.accepted(position, 1500));
      }
    }
    disk.know(SegmentHeader.FORMAT);
    assertThatThrownBy(this::open)
        .isInstanceOf(IncompatibleStoreException.class)
        .hasMessageContaining("has format " + NEXT)
        .hasMessageEndingWith("start the version that wrote it, or a later one");
  }
}
