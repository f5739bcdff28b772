package io.registrar.log.internal.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.NoOpListener;
import io.registrar.log.internal.runtime.TestReplicas;
import io.registrar.log.internal.runtime.WatchedStore;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.internal.transport.NoPeers;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A deletion holds up no commit, and its failure is not lost. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SegmentDeleterTest {
  private static final MemberId SELF = new MemberId(1);

  @TempDir private Path root;
  private final Semaphore begun = new Semaphore(0);
  private final Semaphore mayFail = new Semaphore(0);

  @Test
  void commitsGoOnDuringADeletionWhoseFailureThenEndsTheReplica() throws Exception {
    try (RecordStore store = new WatchedStore(TestReplicas.store(root, SELF), new SlowDeletion());
        ReplicaLoop loop =
            TestReplicas.start(
                TestReplicas.setup(SELF, List.of(SELF), store, new NoPeers()),
                new NoOpListener())) {
      begun.acquire();
      long epoch = TestReplicas.acquire(loop);
      assertThat(TestReplicas.append(loop, epoch, 1, Bytes.EMPTY))
          .isInstanceOf(RequestResult.Taken.class);

      mayFail.release();
      assertThat(loop.awaitEnd(TestReplicas.CALL)).isTrue();
      ReplicaStatus status = loop.status();
      assertThat(status.failure()).hasMessage("the disk fails");
    }
  }

  private final class SlowDeletion implements WatchedStore.Watch {
    @Override
    public void appending(List<DurableRecord> records) {}

    @Override
    public void syncing() {}

    @Override
    public void deleting() throws IOException {
      begun.release();
      mayFail.acquireUninterruptibly();
      throw new IOException("the disk fails");
    }
  }
}
