package io.registrar.log.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * Writes to a real store what a lagging replica would, and restarts at random. Its leader writes a
 * snapshot of {@link #RECORDS} entries, then as many commits, and so on.
 */
final class LaggingWorkload implements AutoCloseable {
  static final int RECORDS = 20;
  static final int ENTRY = 2000;
  static final SegmentSizes SIZES = new SegmentSizes(32_768, 512);

  private final MemoryDisk disk = new MemoryDisk();
  private final Random random;
  private final int restartOneIn;
  private SegmentedStore store;

  /** The first position of the leader's latest snapshot. */
  private long offered = 1;

  /** The first position of the log; 0 until there is one. */
  private long begin;

  private long chosen;

  /** The first position of the snapshot that is being fetched; 0 if none is. */
  private long staging;

  private long mostBytes;

  LaggingWorkload(Random random) throws IOException {
    this.random = random;
    this.restartOneIn = random.nextBoolean() ? 60 : Integer.MAX_VALUE;
    this.store = SegmentedStore.open(disk, SampleRecords.ID, SIZES);
  }

  /** The largest size that the store has had. */
  long mostBytes() {
    return mostBytes;
  }

  /** Fetches a part of the next snapshot, or all of it, and does not install it. */
  void beginFetch() throws IOException {
    fetch(random.nextInt(RECORDS + 1));
  }

  void installSnapshot() throws IOException {
    fetch(RECORDS);
    begin = staging;
    chosen = begin + RECORDS - 1;
    staging = 0;
    write(new DurableRecord.Installed(SampleRecords.footing(begin)));
    learnThrough(chosen + random.nextInt(RECORDS));
  }

  /** The missing entries arrive after all. */
  void dropSnapshot() throws IOException {
    beginFetch();
    catchUp();
  }

  void follow() throws IOException {
    offered += 2 * RECORDS;
    catchUp();
  }

  void assertLogIsWhole() throws IOException {
    assertThat(store.read(new Position(begin), new Position(chosen), Integer.MAX_VALUE))
        .isEqualTo(
            LongStream.rangeClosed(begin, chosen)
                .mapToObj(at -> SampleRecords.entry(at, ENTRY))
                .toList());
  }

  private void fetch(int entries) throws IOException {
    offered += 2 * RECORDS;
    staging = offered;
    write(new DurableRecord.Staging(SampleRecords.footing(staging)));
    for (long at = staging; at < staging + entries; at++) {
      write(new DurableRecord.Staged(new Position(at), SampleRecords.entry(at, ENTRY)));
    }
  }

  private void catchUp() throws IOException {
    learnThrough(offered - 1);
    staging = 0; // no record says so
    learnThrough(offered + RECORDS - 1);
    begin = offered;
    write(new DurableRecord.Truncated(SampleRecords.footing(begin)));
    store.truncate(SampleRecords.footing(begin));
  }

  private void learnThrough(long position) throws IOException {
    while (chosen < position) {
      write(SampleRecords.learned(++chosen, ENTRY));
    }
  }

  private void write(DurableRecord durable) throws IOException {
    store.append(List.of(durable), this::checkpoint);
    long bytes = disk.names().stream().mapToLong(name -> disk.content(name).length).sum();
    mostBytes = Math.max(mostBytes, bytes);
    if (random.nextInt(restartOneIn) == 0) {
      store.close();
      store = SegmentedStore.open(disk, SampleRecords.ID, SIZES);
    }
    deleteObsoleteSegments(store);
  }

  static void deleteObsoleteSegments(SegmentedStore store) throws IOException {
    boolean more = true;
    while (more) {
      more = store.deleteObsoleteSegment();
    }
  }

  private List<DurableRecord> checkpoint() {
    List<DurableRecord> records = new ArrayList<>(SampleRecords.founded());
    if (begin > 0) {
      records.add(new DurableRecord.Truncated(SampleRecords.footing(begin)));
    }
    if (staging > 0) {
      records.add(new DurableRecord.Staging(SampleRecords.footing(staging)));
    }
    return records;
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
