package io.registrar.log.internal.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.model.ProposalTag;
import io.registrar.log.internal.runtime.TestReplicas;
import io.registrar.log.internal.runtime.WatchedStore;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.transport.NoPeers;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a replica learns from its writes, above all from the last ones before it is closed. */
class StoreWriterTest implements WatchedStore.Watch {
  private static final MemberId SELF = new MemberId(1);
  private static final List<DurableRecord> RECORDS =
      List.of(new DurableRecord.ChosenThrough(Position.ZERO));

  private RecordStore store;
  private StoreWriter writer;
  private int syncs;
  private boolean broken;

  @BeforeEach
  void open(@TempDir Path root) throws IOException {
    store = new WatchedStore(TestReplicas.store(root, SELF), this);
    writer =
        new StoreWriter(
            TestReplicas.setup(SELF, List.of(SELF), store, new NoPeers()),
            List::of,
            new ReplicaMetrics());
    writer.add(RECORDS, 1);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  @Test
  void finishingSyncsWhatWasQueuedBehindAJob() throws IOException {
    Runnable job = writer.takeJob().orElseThrow();
    writer.add(RECORDS, 2);
    job.run();
    writer.finish();
    assertThat(syncs).isEqualTo(2);
    assertThat(writer.synced()).isEqualTo(2);
  }

  @Test
  void finishingReportsAFailedSync() {
    broken = true;
    assertThatIOException().isThrownBy(writer::finish);
    assertThat(writer.synced()).isZero();
  }

  @Test
  void closingTakesTheOutcomeOfTheLastJob() {
    broken = true;
    writer.takeJob().orElseThrow().run();
    assertThatIOException().isThrownBy(writer::close);
  }

  @Test
  void aNewSegmentAsksForADeletionWithoutAnyTruncation() throws IOException {
    assertThat(writer.takeTruncation()).isTrue();
    writer.finish();
    assertThat(writer.takeTruncation()).isFalse();

    Content large = new Content.Append(1, 0, 1, Bytes.of(new byte[1 << 20]));
    Entry entry = new Entry(new ProposalTag(1, 1), large);
    // Each entry supersedes the one before it.
    for (int job = 2; job < 40 && !store.deleteObsoleteSegment(); job++) {
      writer.add(List.of(new DurableRecord.Learned(new Position(1), entry)), job);
      writer.finish();
    }
    assertThat(writer.takeTruncation()).isTrue();

    writer.add(RECORDS, 40);
    writer.finish();
    assertThat(writer.takeTruncation()).isFalse();
  }

  @Override
  public void appending(List<DurableRecord> records) {}

  @Override
  public void syncing() throws IOException {
    if (broken) {
      throw new IOException("the disk fails");
    }
    syncs++;
  }
}
