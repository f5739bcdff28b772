package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Assertions;

/** Rules 9.3 to 9.5. Apply to storages that implement {@link MergedChanges}. */
interface MergedChangeRules extends RuleGroup {
  @Rule(
      value = "9.3",
      expects = "each step gives the records and header of its version: live, and from behind",
      lookAt = "values read later than the head; deletes, and records created again, in one step")
  default void rule_9_3_eachStepLeadsToADurableVersion() throws Exception {
    Storage own = merging();
    Storage storage = underTest().beside(underTest().steady(own));
    FeedReplay replay = new FeedReplay();
    try (MergedFollower live = MergedFollower.of(FeedKind.MERGED, own, 0);
        Workers workers = new Workers()) {
      for (int count : List.of(3, 40, 100)) {
        StorageSession session = RegistryUnderTest.lead(storage);
        long start = replay.version();
        try (MergedFollower behind = MergedFollower.of(FeedKind.MERGED, own, start)) {
          Future<Boolean> following = workers.startAndAwait(() -> live.reaches(start + count));
          replay.commit(session, ReplayRules.small(count));
          Workers.result(following);
          live.mustKeepUp(replay, "a feed beside commits");
          behind.mustKeepUp(replay, "a feed " + count + " small commits behind");
        }
      }
    }
    RegistryUnderTest.read(own).mustBe(replay.latest(), "a read after the replay");
  }

  @Rule(
      value = "9.4",
      expects = "a feed that cannot tell what has changed says so, and a new one works again",
      lookAt = "a journal that has wrapped or lacks a commit; a version beyond the storage's")
  default void rule_9_4_whatIsNotKnownIsNeverSkipped() throws Exception {
    Storage own = merging();
    Storage storage = underTest().beside(underTest().steady(own));
    FeedReplay replay = new FeedReplay();
    Batch[] large = {Samples.puts(Limits.LEAST_BATCH_KEYS - 1, "large")};
    // The empty round has only the jump to its floor (2.3).
    for (Batch[] batches : List.of(ReplayRules.small(1_100), new Batch[0], large)) {
      long start = replay.version();
      Floor floor = new Floor(0, batches.length == 0 ? start + 5 : 0);
      StorageSession session = RegistryUnderTest.lead(storage, floor);
      try (MergedFollower behind = MergedFollower.of(FeedKind.MERGED, own, start)) {
        replay.commit(session, Samples.put("after " + start, "written only once"));
        replay.commit(session, batches);
        behind.reaches(replay.version());
        replay.mustMatch(start, behind.steps, "a feed that fell behind", true);
      }
      try (MergedFollower anew = MergedFollower.of(FeedKind.MERGED, own, replay.version())) {
        replay.commit(session, ReplayRules.small(2));
        anew.mustKeepUp(replay, "a new feed from the latest version");
      }
    }
    StorageSession session = RegistryUnderTest.lead(storage);
    try (ChangeFeed beyond = own.mergedFeed().orElseThrow().mergedChanges(replay.version() + 1)) {
      for (Batch batch : ReplayRules.small(3)) {
        ChangeEvent told = next(beyond, Deadline.scaled(OutcomeRules.MARGIN));
        Assertions.assertInstanceOf(ChangeEvent.StartFromSnapshot.class, told, "from beyond");
        replay.commit(session, batch);
      }
    }
  }

  @Rule(
      value = "9.5",
      expects =
          "next waits for its timeout and no longer, a commit or a close ends the wait, and the"
              + " storage goes on",
      lookAt =
          "waits that nobody wakes; a notification that is not asked for again; a connection"
              + " that returns to its pool while a reply is pending")
  default void rule_9_5_aWaitEndsByTimeoutCommitOrClose() throws Exception {
    Storage own = ClosedFeeds.mustEndAndHarmNothing(underTest(), FeedKind.MERGED);
    Storage storage = underTest().beside(underTest().steady(own));
    long latest = RegistryUnderTest.read(storage).version();
    StorageSession session = RegistryUnderTest.lead(storage);
    Duration brief = Duration.ofMillis(200);
    try (ChangeFeed feed = FeedKind.MERGED.open(own, latest);
        Workers workers = new Workers()) {
      for (int n = 1; n <= 2; n++) {
        long began = System.nanoTime();
        Assertions.assertInstanceOf(ChangeEvent.Quiet.class, next(feed, brief), "of no commit");
        OutcomeRules.mustBeInTime("next", brief, began);
        Assertions.assertTrue(System.nanoTime() - began > brief.toNanos() / 2, "next did not wait");
        Future<ChangeEvent> waiting =
            workers.startWaiting(
                () -> next(feed, Deadline.scaled(OutcomeRules.MARGIN).multipliedBy(2)));

        RegistryUnderTest.commit(session, Samples.put("a", "value " + n));
        began = System.nanoTime();
        ChangeEvent told = Workers.result(waiting);
        TooLate.unless(!(told instanceof ChangeEvent.Quiet), () -> "a commit did not end the wait");
        Assertions.assertInstanceOf(ChangeEvent.Committed.class, told);
        OutcomeRules.mustBeInTime("next, after a commit,", Duration.ZERO, began);
      }
    }
  }

  /** The provider's own storage, since the kit's wrappers hide optional interfaces. */
  private Storage merging() throws StorageException {
    return FeedKind.MERGED.required(underTest());
  }

  private static ChangeEvent next(ChangeFeed feed, Duration wait) throws StorageException {
    return RetryBudget.with("next", RegistryUnderTest.timeout(), () -> feed.next(wait));
  }
}
