package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.internal.storage.SegmentedStore;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower takes up what was chosen only after its vote on what follows has left. */
@Timeout(120)
class VoteBeforeApplyTest {
  private static final MemberId LEADS = new MemberId(1);
  private static final MemberId FOLLOWS = new MemberId(2);
  private static final int APPENDS = 30;

  @TempDir private Path root;

  private final InMemoryLinks lines = new InMemoryLinks();
  private final List<String> done = new CopyOnWriteArrayList<>();

  @Test
  void nothingIsAppliedBetweenAVoteAndItsSync() throws Exception {
    try (ReplicaLoop listener = start(FOLLOWS);
        ReplicaLoop leader = start(LEADS)) {
      long epoch = TestReplicas.acquire(leader);
      for (int version = 1; version <= APPENDS; version++) {
        assertThat(TestReplicas.append(leader, epoch, version, Bytes.EMPTY))
            .isInstanceOf(RequestResult.Taken.class);
      }
      long last = leader.latest().chosen().value();
      listener.await(status -> status.chosen().value() >= last, TestReplicas.CALL);
    }
    assertThat(done).contains("vote", "sync", "take up");
    for (int i = 1; i < done.size(); i++) {
      if (done.get(i).equals("take up")) {
        assertThat(done.get(i - 1)).as("before step %d of %s", i, done).isNotEqualTo("vote");
      }
    }
  }

  private ReplicaLoop start(MemberId self) throws Exception {
    SegmentedStore store = TestReplicas.store(root, self);
    boolean watched = self.equals(FOLLOWS);
    return TestReplicas.start(
        TestReplicas.setup(
            self,
            List.of(LEADS, FOLLOWS),
            watched ? new WatchedStore(store, new Watch()) : store,
            lines.at(self)),
        watched ? new Follower() : new NoOpListener());
  }

  private final class Watch implements WatchedStore.Watch {
    @Override
    public void appending(List<DurableRecord> records) {
      if (records.stream().anyMatch(DurableRecord.Accepted.class::isInstance)) {
        done.add("vote");
      }
    }

    @Override
    public void syncing() {
      done.add("sync");
    }
  }

  private final class Follower extends NoOpListener {
    @Override
    public void chosen(Position position, Entry entry, ReplicaEvent.Effect effect) {
      done.add("take up");
    }
  }
}
