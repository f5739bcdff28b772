package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A commit's latency is mostly its sync, so a second one would halve a lone caller's rate. */
@Timeout(120)
class SyncsPerCommitTest implements WatchedStore.Watch {
  private static final MemberId SELF = new MemberId(1);
  private static final int COMMITS = 200;
  private static final int SPACED_EVERY = 10;

  private final AtomicInteger syncs = new AtomicInteger();
  private volatile long commitIndex;

  @Test
  void aCommitTakesOneSyncAlsoAfterAPause(@TempDir Path root) throws Exception {
    WatchedStore store = new WatchedStore(TestReplicas.store(root, SELF), this);
    try (ReplicaLoop leader =
        TestReplicas.start(
            TestReplicas.setup(SELF, List.of(SELF), store, new InMemoryLinks().at(SELF)),
            new NoOpListener())) {
      long epoch = TestReplicas.acquire(leader);
      syncs.set(0);
      for (int version = 1; version <= COMMITS; version++) {
        assertThat(TestReplicas.append(leader, epoch, version, Bytes.EMPTY))
            .isInstanceOf(RequestResult.Taken.class);
        if (version % SPACED_EVERY == 0) {
          long position = leader.latest().chosen().value();
          Deadline.after(Duration.ofNanos(TestReplicas.CALL))
              .await("the commit index is written", () -> commitIndex == position);
        }
      }
      assertThat(syncs).hasValue(COMMITS);
    }
  }

  @Override
  public void syncing() {
    syncs.incrementAndGet();
  }

  @Override
  public void appending(List<DurableRecord> records) {
    if (records.get(0) instanceof DurableRecord.ChosenThrough index) {
      commitIndex = index.position().value();
    }
  }
}
