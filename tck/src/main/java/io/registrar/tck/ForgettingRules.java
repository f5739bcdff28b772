package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;

/** Rules 4.3, 9.2 and 9.4 after compaction: a read may fail, but must not return wrong data. */
interface ForgettingRules extends RuleGroup {
  /** So many batches of 4,000 records are more than the largest page that the kit tests. */
  int BATCHES = 3;

  @Rule(
      value = "4.3",
      expects = "a snapshot whose version the engine forgets is whole, unavailable or fenced",
      lookAt = "later pages that fall back to the latest version, or end the snapshot early")
  default void rule_4_3_aForgottenSnapshotIsWholeOrFails() throws Exception {
    Faults.Forgetting forgetting = offeredForgetting();
    Storage storage = underTest().open();
    FeedReplay replay = new FeedReplay();
    rewrite(replay, RegistryUnderTest.lead(storage), "old");
    for (String of : List.of("read", "acquire")) {
      RegistryContents expected = replay.latest();
      Snapshot snapshot =
          of.equals("read")
              ? storage.read(RegistryUnderTest.timeout())
              : storage.acquire("earlier", Floor.NONE, RegistryUnderTest.timeout()).snapshot();
      SortedMap<RecordKey, StoredRecord> begun = new TreeMap<>();
      RegistryContents.take(snapshot.next().orElseThrow(), begun);
      StorageSession later = RegistryUnderTest.lead(underTest().beside(storage));
      rewrite(replay, later, "after " + of);
      forgetting.forget(underTest().target());
      try {
        RegistryContents.drain(snapshot, begun).mustBe(expected, "a forgotten snapshot of " + of);
      } catch (UnavailableException | FencedException failed) {
        Assertions.assertFalse(
            failed instanceof FencedException && of.equals("read"), "a read was fenced");
      }
      replay.commit(later, Samples.put("afterwards", of));
      RegistryUnderTest.read(storage).mustBe(replay.latest(), "a read after the engine forgot");
    }
  }

  @Rule(
      value = "9.2",
      expects = "a feed whose commits the engine forgets delivers them all, or says that it cannot",
      lookAt = "a watch that resumes at the oldest version left, or reports the loss as an outage")
  default void rule_9_2_forgottenCommitsAreNeverSkipped() throws Exception {
    goesOnOrGivesUp(FeedKind.EACH_COMMIT);
  }

  @Rule(
      value = "9.4",
      expects =
          "a feed whose versions the engine forgets takes right steps, or says that it cannot",
      lookAt = "a watch that resumes at the oldest version left, or reports the loss as an outage")
  default void rule_9_4_forgottenVersionsAreNeverSkipped() throws Exception {
    goesOnOrGivesUp(FeedKind.MERGED);
  }

  private void goesOnOrGivesUp(FeedKind kind) throws Exception {
    Faults.Forgetting forgetting = offeredForgetting();
    Storage own = kind.required(underTest());
    StorageSession session = RegistryUnderTest.lead(underTest().beside(underTest().steady(own)));
    FeedReplay replay = new FeedReplay();
    try (MergedFollower begun = MergedFollower.of(kind, own, 0)) {
      replay.commit(session, Samples.put("first", "seen"));
      begun.mustKeepUp(replay, "a feed");
      replay.commit(session, Samples.put("second", "written only once"), Samples.delete("first"));
      // Only a feed that is more than 100 commits behind may give up (9.3).
      replay.commit(session, ReplayRules.small(100));
      forgetting.forget(underTest().target());
      try (MergedFollower late = MergedFollower.of(kind, own, 1);
          MergedFollower current = MergedFollower.of(kind, own, replay.version())) {
        replay.commit(session, ReplayRules.small(2));
        for (MergedFollower behind : List.of(begun, late)) {
          if (!behind.reaches(replay.version())) {
            Assertions.assertFalse(behind.reaches(replay.version()), "it gave up, and went on");
          }
          behind.mustBeRight(replay, "a feed whose versions were forgotten");
        }
        current.mustKeepUp(replay, "a feed from the latest version, after the engine forgot");
      }
    }
  }

  private static void rewrite(FeedReplay replay, StorageSession session, String value)
      throws StorageException {
    for (int part = 0; part < BATCHES; part++) {
      Batch.Builder batch = Batch.of(Header.of(Samples.text(value)));
      for (int n = 0; n < Limits.LEAST_BATCH_KEYS; n++) {
        batch.put(Samples.key(part + "-" + n), Samples.text(value));
      }
      replay.commit(session, batch.build());
    }
  }

  private Faults.Forgetting offeredForgetting() {
    return underTest()
        .offered(Faults.FORGETTING, "the backend offers no way to forget old versions");
  }
}
