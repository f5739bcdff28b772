package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.fault.SmallDisk;
import java.time.Duration;

/** Rule 9.1 while writes fail: a feed delivers nothing that did not become durable. */
interface FailedWriteRules extends RuleGroup {
  @Rule(
      value = "9.1",
      expects = "a commit that is too large, late or interrupted is told only if it took effect",
      lookAt = "followers that are told before the write has succeeded, or whatever its outcome")
  default void rule_9_1_aCommitThatFailsIsNotTold() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    FeedReplay replay = new FeedReplay();
    RetryingStorage storage = underTest().openBare();
    boolean failed = false;
    int tooLarge = Math.min(storage.limits().maxValueBytes(), 32 << 20) + 1;
    try (ChangeFeed feed = underTest().beside(storage).changes(0);
        AutoCloseable follower = replay.collect(feed)) {
      StorageSession session = replay.settle(storage);
      for (int n = 1; n <= 40; n++) {
        Batch batch = Samples.put(Markers.key(n), Samples.bytes(n == 5 ? tooLarge : n, n));
        Duration timeout = n % 4 == 0 ? Duration.ofNanos(1L << n / 2) : RegistryUnderTest.timeout();
        if (n % 4 == 2) {
          Thread.currentThread().interrupt();
        }
        Outcome outcome = replay.attempt(session, batch, timeout);
        Thread.interrupted();
        failed |= outcome != Outcome.COMMITTED;
        session = outcome == Outcome.UNKNOWN ? replay.settle(storage) : session;
      }
    }
    replay.mustMatchCollected("a feed beside failing commits");
    replay.mustCatchUp(storage, 0, "a feed after failed commits");
    new Survivor(new SteadyStorage(storage), replay.latest()).mustWorkAfter("failed commits");
    if (!failed) {
      throw NotApplicable.notDecided("no commit failed");
    }
  }

  @Rule(
      value = "9.1",
      expects = "a commit that fails on a full disk is told only if it is there after reopening",
      lookAt = "followers that are told before the write is synced, or from a write buffer")
  default void rule_9_1_whatAFullDiskRefusesIsNotTold() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    long bytes = underTest().offeredDiskBytes();
    FeedReplay replay = new FeedReplay();
    try (SmallDisk disk = SmallDisk.mount(underTest().directory("disk"), bytes)) {
      StorageTarget target = underTest().targetIn(disk.directory());
      try (Storage storage = target.openRetrying();
          ChangeFeed feed = storage.changes(0);
          AutoCloseable follower = replay.collect(feed)) {
        StorageSession session = replay.settle(storage);
        disk.fillUntilFree(0);
        Outcome outcome = Outcome.COMMITTED;
        // An engine may first use up space that it has preallocated.
        for (int n = 1; n < 2_000 && outcome == Outcome.COMMITTED; n++) {
          Batch batch = Samples.put(Samples.key("a"), Samples.bytes(48 << 10, n));
          outcome = replay.attempt(session, batch, RegistryUnderTest.timeout());
        }
        disk.makeRoom();
        if (outcome == Outcome.COMMITTED) {
          throw NotApplicable.notDecided("no commit failed on the full disk");
        }
        if (outcome != Outcome.UNKNOWN) {
          replay.attempt(session, Samples.put("b", "with room"), RegistryUnderTest.timeout());
        }
      }
      try (Storage storage = target.openSteadily()) {
        replay.settle(storage);
        replay.mustMatchCollected("a feed on a full disk");
      }
    }
  }
}
