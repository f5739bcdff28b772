package io.registrar.tck;

import io.registrar.spi.ClosedException;
import io.registrar.spi.Storage;
import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.fault.internal.MachineTooBusy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;

/**
 * Rules 4.2, 5.1 and 9.1 on an engine whose replicas lag, and take over without the last commit.
 */
interface ReplicaRules extends RuleGroup {
  /** The timeout of a commit that may have to wait for a stalled replica. */
  Duration STALLED_COMMIT = Duration.ofSeconds(3);

  /** How long a feed gets to deliver a commit that only the primary has. */
  Duration LISTENING = Duration.ofSeconds(2);

  /** A writer may happen to be connected to the stalled replica, so it gets several chances. */
  int WRITERS = 3;

  @Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "4.2",
      expects = "while a replica lags, a read has every acknowledged commit or is unavailable",
      lookAt = "reads that a replica may answer; ask the primary, or wait until it has caught up")
  default void rule_4_2_aLaggingReplicaGivesNoStaleAnswer() throws Exception {
    MachineLoad load = MachineLoad.watch();
    try (ReplicatedRegistry registry = ReplicatedRegistry.start(underTest())) {
      int lagged = 0;
      for (int replica = 0; replica < registry.replicas(); replica++) {
        boolean acknowledged = false;
        for (int writer = 0; writer < WRITERS && !acknowledged; writer++) {
          acknowledged = StaleAnswers.tryWhileLagging(registry, replica);
        }
        lagged += acknowledged ? 1 : 0;
      }
      underTest()
          .found("replicas that lagged behind a commit", lagged + " of " + registry.replicas());
      Optional<String> starved = load.starvation();
      if (lagged < registry.replicas() && starved.isPresent()) {
        throw new MachineTooBusy(
            starved.get() + ", and no commit was acknowledged while a replica was stalled");
      }
      if (lagged == 0) {
        throw new NotApplicable("no commit is acknowledged while a replica is stalled");
      }
    }
  }

  @Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "5.1",
      expects = "a commit whose wait for replicas times out is unknown, or never takes effect",
      lookAt = "the engine's error for too few replicas: the primary may already have the write")
  default void rule_5_1_aCommitThatWaitsForReplicasInVainHasNotFailed() throws Exception {
    try (ReplicatedRegistry registry = ReplicatedRegistry.start(underTest())) {
      // The short timeout expires in the backend; the ordinary one lets the engine time out first.
      List<Duration> timeouts =
          List.of(Deadline.scaled(STALLED_COMMIT), RegistryUnderTest.timeout());
      for (Duration timeout : timeouts) {
        registry.stallAll();
        if (registry.attempt(timeout) == Outcome.COMMITTED) {
          // The commit succeeded, so either the backend ignores replicas or the stall failed. Fail
          // over to see which.
          registry.failOver();
        } else {
          registry.resume();
        }
      }
      underTest().found("commits while all replicas were stalled", "" + timeouts.size());
    }
  }

  @Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Rule(
      value = "9.1",
      expects = "a failover undoes no commit that was acknowledged or that a feed has delivered",
      lookAt = "feeds that read what only the primary has; deliver what enough replicas have")
  default void rule_9_1_aFailoverUndoesNothingThatWasTold() throws Exception {
    try (ReplicatedRegistry registry = ReplicatedRegistry.start(underTest())) {
      Storage reader = registry.reader();
      List<MergedFollower> followers = new ArrayList<>();
      for (FeedKind kind : FeedKind.of(reader)) {
        followers.add(MergedFollower.of(kind, reader, registry.replay().version()));
      }
      registry.commit();
      for (MergedFollower follower : followers) {
        follower.mustKeepUp(registry.replay(), "a feed before the stall");
      }
      registry.stallAll();
      registry.attempt(Deadline.scaled(STALLED_COMMIT));
      for (MergedFollower follower : followers) {
        try (follower) {
          follower.listen(LISTENING);
        } catch (ClosedException needsReopening) {
          // A storage may end after a commit of unknown outcome, and has then delivered nothing.
        }
      }
      registry.failOver();
      underTest().found("failovers to a replica", "1");
      for (MergedFollower follower : followers) {
        follower.mustBeRight(registry.replay(), "before a failover, a feed");
      }
    }
  }
}
