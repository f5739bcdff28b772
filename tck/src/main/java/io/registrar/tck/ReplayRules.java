package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assertions;

/** Rule 9.1 by content and over time: replaying a feed gives the records that a read gives. */
interface ReplayRules extends RuleGroup {
  /** Longer than the shorter idle limits of watches, cursors and connections. */
  Duration IDLE = Duration.ofSeconds(6);

  @Rule(
      value = "9.1",
      expects = "replaying a feed gives each version's records: live, behind, and after reopening",
      lookAt =
          "history that is joined with the current records, lacks deletes or empty values, or is"
              + " read in pages that end inside a commit")
  default void rule_9_1_replayingAFeedGivesWhatIsRead() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    FeedReplay replay = new FeedReplay();
    Storage storage = underTest().open();
    Storage followed = underTest().beside(storage);
    StorageSession session = RegistryUnderTest.lead(storage);
    // The odd batches are replayed before the many small ones can push them out of the history.
    for (Batch[] batches : List.of(odd(), small(260), odd())) {
      long start = replay.version();
      try (ChangeFeed behind = followed.changes(start);
          ChangeFeed live = followed.changes(start)) {
        for (Batch batch : batches) {
          long before = replay.version();
          replay.commit(session, batch);
          replay.mustFollow(live, before, "a live feed");
        }
        session = RegistryUnderTest.lead(storage);
        replay.mustFollow(behind, start, "a feed that fell behind");
      }
      RegistryUnderTest.read(followed).mustBe(replay.latest(), "a read after the replay");
      replay.mustCatchUp(followed, start, "a feed that catches up");
    }
    if (storage.capabilities().contains(Capability.DURABLE)) {
      storage.close();
      replay.mustCatchUp(underTest().open(), 0, "a feed after reopening");
    }
  }

  private static Batch[] odd() {
    Batch.Builder puts = Batch.of(Header.of(Samples.bytes(4096, 1)));
    Batch.Builder deletes = Batch.of(Header.EMPTY);
    List<String> ids = KeyCorpus.ids();
    for (int i = 0; i < Limits.LEAST_BATCH_KEYS - 1; i++) {
      RecordKey key = i < ids.size() ? Samples.key(ids.get(i)) : new RecordKey("k" + i % 3, "" + i);
      puts.put(key, Samples.bytes(i % 5, i));
      deletes.delete(key);
    }
    RecordKey twin = new RecordKey("twin", "a");
    return new Batch[] {
      puts.build(),
      deletes.build(),
      Batch.of(Samples.HEADER).put(twin, new byte[0]).put(Samples.key("a"), new byte[1]).build(),
      Samples.put(Samples.key("a"), Samples.bytes(Limits.LEAST_VALUE_BYTES, 2)),
      Samples.put("a", "the same"),
      Samples.put("a", "the same"),
      Samples.delete("a"),
      Samples.delete("a", "absent"),
      Samples.put("a", "again"),
      Samples.put("a", "")
    };
  }

  /** Builds batches of three changes each, so that most page sizes split a commit. */
  static Batch[] small(int count) {
    Batch[] batches = new Batch[count];
    for (int n = 0; n < count; n++) {
      batches[n] =
          Batch.of(Header.of(Samples.bytes(8, n)))
              .put(Samples.key("latest"), Samples.bytes(20, n))
              .put(Samples.key("n" + n % 7), Samples.bytes(n % 4, n))
              .delete(Samples.key("n" + (n + 4) % 7))
              .build();
    }
    return batches;
  }

  @Rule(
      value = "9.1",
      expects = "a feed goes on where it was after a quiet time, whether or not it was asked in it",
      lookAt = "watches and cursors that expire when idle, and the version from which they resume")
  default void rule_9_1_aFeedGoesOnAfterAQuietTime() throws Exception {
    underTest().requires(Capability.CHANGES, "there is nothing to follow");
    FeedReplay replay = new FeedReplay();
    Storage storage = underTest().open();
    Storage followed = underTest().beside(storage);
    StorageSession session = RegistryUnderTest.lead(storage);
    try (ChangeFeed asked = followed.changes(0);
        ChangeFeed left = followed.changes(0)) {
      replay.commit(session, Samples.put("a", "before"));
      replay.mustFollow(asked, 0, "a new feed");
      replay.mustFollow(left, 0, "a second feed");
      for (Deadline end = Deadline.after(IDLE); !end.hasPassed(); ) {
        ChangeEvent told = FeedReplay.poll(asked, Duration.ofMillis(50));
        Assertions.assertInstanceOf(ChangeEvent.Quiet.class, told, "while nobody commits");
      }
      replay.commit(session, small(5));
      replay.mustFollow(asked, 1, "a feed that was quiet for " + IDLE);
      replay.mustFollow(left, 1, "a feed that was not asked for " + IDLE);
    }
    if (replay.sawGivingUp()) {
      throw NotApplicable.notDecided("a feed answered StartFromSnapshot instead of going on");
    }
  }
}
