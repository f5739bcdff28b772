package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.log.internal.runtime.RunningMember;
import io.registrar.log.node.LogOptions;
import io.registrar.log.node.Pace;
import io.registrar.spi.Candidate;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Floor;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Closing unblocks calls that wait for other members, whatever their timeout. */
@Timeout(240)
@Tag("slow")
class CloseTest {
  private static final Duration CALL = TestEnsemble.CALL;
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Pace PACE = new Pace(Duration.ofSeconds(2), Duration.ofMillis(200));

  @TempDir private Path root;

  @Test
  void aCloseEndsAnAcquireThatWaitsForTheOthers() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      LogStorage one = ensemble.open(1, 1, 2, 3);
      FutureTask<?> acquire = waiting(() -> one.acquire("test", Floor.NONE, LONG));
      ensemble.close(1);
      mustBeClosed(acquire);
    }
  }

  @Test
  void aCloseEndsAReadThatWaitsForAMajorityThatWasThere() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      LogStorage one = ensemble.open(1, 1, 2, 3);
      ensemble.open(2, 1, 2, 3);
      ensemble.open(3, 1, 2, 3);
      EnsembleTest.lead(one);
      ensemble.close(2);
      ensemble.close(3);
      FutureTask<?> read = waiting(() -> one.read(LONG));
      ensemble.close(1);
      mustBeClosed(read);
    }
  }

  /** Only the election is closed; the replica keeps running. */
  @Test
  void anElectionThatIsClosedEndsACampaignThatWaitsForTheOthers() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      LogElection election = (LogElection) ensemble.open(1, 1, 2, 3).election();
      Candidate candidate = new Candidate("one", "http://one");
      FutureTask<?> campaign = waiting(() -> election.campaign(candidate, LONG));
      election.close();
      mustBeClosed(campaign);
    }
  }

  @Test
  void aCloseEndsAPromotionThatWaitsForALearner() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, PACE)) {
      LogStorage one = ensemble.open(1, 1);
      EnsembleTest.lead(one);
      CountDownLatch waits = new CountDownLatch(1);
      FutureTask<?> promotion =
          waiting(
              () -> {
                one.promoteMember(2, LONG, sentence -> waits.countDown());
                return "promoted";
              });
      assertThat(waits.await(CALL.toSeconds(), TimeUnit.SECONDS)).isTrue();
      ensemble.close(1);
      // In between two attempts it is told that the log is closed, in one that it is not there.
      assertThatThrownBy(() -> promotion.get(CALL.toSeconds(), TimeUnit.SECONDS))
          .hasCauseInstanceOf(StorageException.class);
    }
  }

  @Test
  void aFeedThatIsClosedEndsItsFirstCallWhileNoMajorityIsThere() throws Exception {
    try (TestEnsemble ensemble = new TestEnsemble(root, PACE);
        ChangeFeed feed = ensemble.open(1, 1, 2, 3).changes(0)) {
      FutureTask<?> next = waiting(() -> feed.next(LONG));
      feed.close();
      mustBeClosed(next);
    }
  }

  /** The waits for the commit in flight and for the replica must not add up. */
  @Test
  void aCloseWaitsForADiskThatHangsNoLongerThanItsReplicaDoes() throws Exception {
    CompletableFuture<Void> diskGoesOn = new CompletableFuture<>();
    try (LogStorage one = alone("one");
        LogStorage other = alone("other");
        AutoCloseable atLast = () -> diskGoesOn.complete(null)) {
      StorageSession session = EnsembleTest.lead(other);
      ((RunningMember) one.log()).peers().loop().queryBetweenSteps(diskGoesOn::join, 0);
      ((RunningMember) other.log()).peers().loop().queryBetweenSteps(diskGoesOn::join, 0);
      waiting(() -> EnsembleTest.put(session, "a", "1"));
      FutureTask<Long> replica = new FutureTask<>(() -> nanosOf(one.log()::close));
      new Thread(replica, "closes").start();
      long storage = nanosOf(other::close);
      assertThat(storage).isLessThan(replica.get(CALL.toSeconds(), TimeUnit.SECONDS) * 3 / 2);
    }
  }

  private LogStorage alone(String name) throws Exception {
    return ReplicatedLogStorageProvider.open(
        LogOptions.alone(root.resolve(name)), OptionSpelling.FLAGS, CALL);
  }

  private static long nanosOf(Runnable action) {
    long began = System.nanoTime();
    action.run();
    return System.nanoTime() - began;
  }

  /** Starts the call, and returns once it blocks. */
  private static FutureTask<?> waiting(Callable<?> call) {
    FutureTask<?> task = new FutureTask<>(call);
    Thread thread = new Thread(task, "waits");
    thread.setDaemon(true);
    thread.start();
    Deadline.after(CALL)
        .await("it waits", () -> thread.getState() == Thread.State.TIMED_WAITING || task.isDone());
    return task;
  }

  private static void mustBeClosed(FutureTask<?> task) {
    assertThatThrownBy(() -> task.get(CALL.toSeconds(), TimeUnit.SECONDS))
        .isInstanceOf(ExecutionException.class)
        .hasCauseInstanceOf(ClosedException.class);
    assertThat(task).isDone();
  }
}
