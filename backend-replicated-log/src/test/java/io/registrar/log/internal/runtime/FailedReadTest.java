package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.internal.runtime.loop.ReplicaLoop;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.replica.ReplicaStatus;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A read that fails proves no damage: a member that feeds another one keeps its log. */
@Timeout(120)
class FailedReadTest {
  private static final MemberId LEADS = new MemberId(1);
  private static final MemberId VOTES = new MemberId(2);
  private static final MemberId BEHIND = new MemberId(3);
  private static final long CALL = TestReplicas.CALL;
  private static final int APPENDS = 30;

  @TempDir private Path root;

  private final InMemoryLinks lines = new InMemoryLinks();

  @Test
  void followerCatchesUpAfterATransientReadFailure() throws Exception {
    FewFiles here = new FewFiles();
    FewFiles there = new FewFiles();
    try (ReplicaLoop leader = start(LEADS, here);
        ReplicaLoop voter = start(VOTES, there);
        ReplicaLoop behind = start(BEHIND, new FewFiles())) {
      for (ReplicaLoop each : List.of(leader, voter, behind)) {
        assertThat(each.await(ReplicaStatus::votes, CALL).votes()).isTrue();
      }
      lines.cut(BEHIND);
      long last = write(leader);
      here.failures = 1;
      there.failures = 1;
      lines.mend(BEHIND);
      ReplicaStatus caughtUp = behind.await(status -> status.chosen().value() >= last, CALL);
      assertThat(caughtUp.chosen().value()).isGreaterThanOrEqualTo(last);
      assertThat(here.failures + there.failures).as("reads that did not fail").isLessThan(2);
      for (ReplicaLoop each : List.of(leader, voter)) {
        assertThat(each.metrics().recoveries()).as("logs that were given up").isZero();
        assertThat(each.metrics().damages()).isZero();
        assertThat(each.status().votes()).isTrue();
      }
    }
  }

  /** Answers the last position. */
  private static long write(ReplicaLoop loop) throws Exception {
    long epoch = TestReplicas.acquire(loop);
    for (int version = 1; version <= APPENDS; version++) {
      assertThat(TestReplicas.append(loop, epoch, version, Bytes.EMPTY))
          .isInstanceOf(RequestResult.Taken.class);
    }
    return loop.latest().chosen().value();
  }

  private ReplicaLoop start(MemberId self, FewFiles disk) throws Exception {
    WatchedStore store = new WatchedStore(TestReplicas.store(root, self), disk);
    return TestReplicas.start(
        TestReplicas.setup(self, List.of(LEADS, VOTES, BEHIND), store, lines.at(self)),
        new NoOpListener());
  }

  /** Refuses to open a file so many times. */
  private static final class FewFiles implements WatchedStore.Watch {
    private volatile int failures;

    @Override
    public void appending(List<DurableRecord> records) {
      // Files that are open can be written.
    }

    @Override
    public void syncing() {
      // As above.
    }

    @Override
    public synchronized void reading() throws FileSystemException {
      if (failures > 0) {
        failures--;
        throw new FileSystemException("segment", null, "Too many open files");
      }
    }
  }
}
