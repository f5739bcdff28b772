package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.paxos.Position;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the store needs of direct memory depends on neither a backlog nor the size of an entry. */
@Tag("slow")
class DirectMemoryTest {
  private static final int ENTRIES = 6;
  private static final int ENTRY_BYTES = 3 << 20;

  @Test
  void aBacklogOfLargeEntriesIsWrittenAndReadWithTwoMegabytes(@TempDir Path home) throws Exception {
    try (ChildJvm child =
        ChildJvm.start(
            Backlog.class,
            Duration.ofMinutes(2),
            List.of("-XX:MaxDirectMemorySize=2m"),
            List.of(home.toString()))) {
      child.await("read back");
    }
    try (SegmentedStore store = open(home)) {
      assertThat(store.damagedRegions()).isEmpty();
      assertThat(SampleRecords.all(store.survived())).containsAll(backlog());
    }
  }

  private static SegmentedStore open(Path home) throws IOException {
    return SegmentedStore.open(home, SampleRecords.ID, SegmentSizes.DEFAULT);
  }

  private static List<DurableRecord> backlog() {
    List<DurableRecord> records = new ArrayList<>(SampleRecords.founded());
    for (int position = 1; position <= ENTRIES; position++) {
      records.add(SampleRecords.learned(position, ENTRY_BYTES + position));
    }
    return records;
  }

  /** Writes the backlog in one call, as a replica does after a slow sync. */
  public static final class Backlog {
    private Backlog() {}

    public static void main(String[] arguments) throws IOException {
      try (SegmentedStore store = open(Path.of(arguments[0]))) {
        store.append(backlog(), SampleRecords::founded);
        store.sync();
        Position first = new Position(1);
        if (store.read(first, first, 1).get(0).equals(SampleRecords.entry(1, ENTRY_BYTES + 1))) {
          System.out.println("read back");
        }
      }
    }
  }
}
