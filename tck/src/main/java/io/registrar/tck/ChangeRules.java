package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Assertions;

/** Rules 9.1 and 9.2. Apply to storages that declare CHANGES. */
interface ChangeRules extends RuleGroup {
  /** In total more than a storage is likely to retain; each is within the minimum limits. */
  int LARGE_BATCHES = 24;

  /** A value size of which eight fit in one batch. */
  int LARGE_VALUE = (int) Limits.LEAST_BATCH_BYTES / 9;

  @Rule(
      value = "9.1",
      expects = "each commit is told once, in order, as it was made: version, epoch and batch",
      lookAt = "the feed's position; what a feed is given that begins in the middle")
  default void rule_9_1_eachCommitIsToldOnceAndInOrder() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    Storage storage = underTest().open();
    FeedReplay replay = new FeedReplay();
    try (ChangeFeed feed = underTest().beside(storage).changes(0)) {
      StorageSession session = RegistryUnderTest.lead(storage);
      for (int n = 1; n <= 40; n += 2) {
        if (n % 8 == 1) {
          // A takeover; the first commit after one of them jumps to a greater version (2.3).
          Floor floor = new Floor(0, n == 25 ? 1_000 : 0);
          session = RegistryUnderTest.lead(storage, floor);
        }
        // Commit in pairs, so that the next event shows a missing one, and not a timeout.
        long before = replay.version();
        replay.commit(session, ofEachKind(n), ofEachKind(n + 1));
        for (int i = 0; i < 2; i++) {
          Batch told = replay.mustTellNext(feed, i == 0 ? before : replay.version() - 1);
          Assertions.assertEquals(ofEachKind(n + i).puts(), told.puts(), "the puts in the change");
          Assertions.assertEquals(ofEachKind(n + i).deletes(), told.deletes(), "its deletes");
        }
      }
      mustBeQuiet(feed);
    }
    replay.latest().mustBe(RegistryUnderTest.read(storage), "what was told, one after the other");
    // A feed that starts in the middle has several commits pending.
    replay.mustTellAll(underTest().beside(storage), replay.version() - 3);
    replay.mustTellAll(underTest().beside(storage), replay.version() - 12);
  }

  /** Puts and deletes, headers and values of several sizes. */
  private static Batch ofEachKind(int n) {
    Batch.Builder batch =
        Batch.of(Header.of(Samples.bytes(n % 3 == 0 ? 0 : n, n)))
            .put(Samples.key("n" + n), Samples.bytes(n % 10 == 0 ? 100_000 : n, n));
    return n % 4 == 0 ? batch.delete(Samples.key("n" + (n - 2))).build() : batch.build();
  }

  @Rule(
      value = "9.1",
      expects = "a feed delivers every commit that is made while it is being read",
      lookAt = "commits made between a feed's look at what is there, and its wait")
  default void rule_9_1_whoFollowsBesideCommitsMissesNone() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    Storage storage = underTest().open();
    FeedReplay replay = new FeedReplay();
    try (ChangeFeed feed = underTest().beside(storage).changes(0)) {
      try (AutoCloseable follower = replay.collect(feed)) {
        StorageSession session = RegistryUnderTest.lead(storage);
        for (int n = 1; n <= 150; n++) {
          replay.commit(session, new Markers(5).batch(n));
        }
      }
      long told = replay.mustMatchCollected("a follower");
      if (replay.mustFollow(feed, told, "a follower") == told) {
        mustBeQuiet(feed);
      }
    }
    replay.latest().mustBe(RegistryUnderTest.read(storage), "what was told");
    if (!replay.hasCollected()) {
      throw NotApplicable.notDecided("the feed delivered nothing beside the commits");
    }
  }

  private static void mustBeQuiet(ChangeFeed feed) throws StorageException {
    Duration timeout = Duration.ofMillis(200);
    long began = System.nanoTime();
    Assertions.assertInstanceOf(ChangeEvent.Quiet.class, feed.next(timeout), "after the last");
    OutcomeRules.mustBeInTime("next", timeout, began);
  }

  @Rule(
      value = "9.1",
      expects = "a feed delivers no commit that had no effect",
      lookAt = "followers that are told before the checks of the fence and of the limits")
  default void rule_9_1_whatTookNoEffectIsNotTold() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    Storage storage = underTest().open();
    FeedReplay replay = new FeedReplay();
    try (ChangeFeed feed = underTest().beside(storage).changes(0)) {
      StorageSession fenced = RegistryUnderTest.lead(storage);
      StorageSession session = RegistryUnderTest.lead(storage);
      for (int n = 1; n <= 5; n++) {
        ExpectedFailures.fencedCommit(fenced, "a commit of a fenced session");
        replay.commit(session, Samples.put("a", "value " + n));
        replay.mustTellNext(feed, n - 1);
      }
      mustBeQuiet(feed);
    }
  }

  @Rule(
      value = "9.1",
      expects = "a commit that was told is there after SIGKILL right after it",
      lookAt = "followers that are told before the write is synced")
  default void rule_9_1_whatWasToldSurvivesSigkill() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    underTest().requires(Capability.DURABLE, "nothing outlives the process");
    Random random = new Random(91);
    int last = 0;
    for (int round = 0; round < 4; round++) {
      int told = 0;
      try (ChildJvm child = underTest().child()) {
        TargetProcess.tell(child, "open", "opened");
        TargetProcess.tell(child, "acquire", "acquired");
        child.send("follow " + (last + 1));
        for (int more = random.nextInt(10); more >= 0; more--) {
          told = told(child);
        }
        child.kill();
      }
      try (Storage storage = underTest().target().openSteadily()) {
        last =
            new Markers(TargetProcess.SHARED_RECORDS)
                .last(RegistryUnderTest.read(storage), "after SIGKILL");
      }
      Assertions.assertTrue(
          last >= told, "told were commits up to " + told + ", and there are " + last);
    }
  }

  private static int told(ChildJvm child) throws InterruptedException {
    String line = child.readLine();
    Assertions.assertTrue(line.startsWith("told "), () -> "a process that follows says: " + line);
    return Integer.parseInt(line.split(" ")[1]);
  }

  @Rule(
      value = "9.2",
      expects = "a version beyond what is there is answered by \"start from a snapshot\", for good",
      lookAt = "changes(afterVersion) where the storage was set back")
  default void rule_9_2_aVersionBeyondIsRefused() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    Storage storage = underTest().open();
    FeedReplay replay = new FeedReplay();
    StorageSession session = RegistryUnderTest.lead(storage);
    replay.commit(session, Samples.put("a", "1"));
    try (ChangeFeed beyond = underTest().beside(storage).changes(2)) {
      for (int n = 2; n <= 4; n++) {
        long current = replay.version();
        ChangeEvent told = beyond.next(Deadline.scaled(OutcomeRules.MARGIN));
        Assertions.assertTrue(
            told instanceof ChangeEvent.StartFromSnapshot from && from.oldestVersion() <= current,
            () -> "after a version beyond " + current + " was told: " + told);
        replay.commit(session, Samples.put("a", "value " + n));
      }
    }
    try (ChangeFeed feed = underTest().beside(storage).changes(4)) {
      replay.commit(session, Samples.put("a", "followed"));
      replay.mustTellNext(feed, 4);
    }
  }

  @Rule(
      value = "9.2",
      expects = "a lagging feed delivers every commit or StartFromSnapshot, never a gap",
      lookAt = "what is kept of old commits, after many and after a restart")
  default void rule_9_2_whoIsBehindIsNeverLeftAGap() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    FeedReplay replay = new FeedReplay();
    try (Storage storage = underTest().target().openSteadily()) {
      StorageSession session = RegistryUnderTest.lead(storage);
      try (ChangeFeed behind = underTest().beside(storage).changes(0)) {
        for (int n = 1; n <= LARGE_BATCHES; n++) {
          replay.commit(session, large(n));
        }
        replay.mustFollow(behind, 0, "a feed that fell behind");
      }
      replay.mustCatchUp(underTest().beside(storage), 0, "a new feed");
      if (!replay.sawGivingUp()) {
        fallManyCommitsBehind(underTest().beside(storage), session, replay);
      }
    }
    Storage again = underTest().open();
    if (again.capabilities().contains(Capability.DURABLE)) {
      replay.commit(RegistryUnderTest.lead(again), Samples.put("a", "again"));
      for (long after : List.of(0, LARGE_BATCHES - 2, LARGE_BATCHES)) {
        replay.mustCatchUp(underTest().beside(again), after, "a feed after reopening");
      }
    }
    if (!replay.sawGivingUp()) {
      throw NotApplicable.notDecided("the storage still had all " + replay.version() + " commits");
    }
  }

  /** A history may be limited by the number of its commits, and not by their bytes. */
  private static void fallManyCommitsBehind(
      Storage followed, StorageSession session, FeedReplay replay) throws StorageException {
    long start = replay.version();
    try (ChangeFeed behind = followed.changes(start)) {
      replay.commit(session, FullBatch.undoing(large(0)));
      replay.commit(session, ReplayRules.small(1_100));
      replay.mustFollow(behind, start, "a feed that fell many commits behind");
    }
    replay.mustCatchUp(followed, start, "a new feed, many commits behind");
  }

  @Rule(
      value = "6.1",
      expects =
          "close ends a feed whose call waits, a later call fails with ClosedException, and the"
              + " storage goes on",
      lookAt =
          "waits that nobody wakes when the feed or the storage is closed; a connection that returns"
              + " to its pool while a reply is pending")
  default void rule_6_1_closeEndsFeeds() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    ClosedFeeds.mustEndAndHarmNothing(underTest(), FeedKind.EACH_COMMIT);
  }

  private static Batch large(int n) {
    Batch.Builder batch = Batch.of(Samples.HEADER);
    for (int i = 0; i < 8; i++) {
      batch.put(Samples.key("large" + i), Samples.bytes(LARGE_VALUE, n + i));
    }
    return batch.build();
  }
}
