package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.util.List;
import org.junit.jupiter.api.Assertions;

/**
 * Rules 3.1 to 3.3 and 3.5: epochs, and what a fenced session can no longer do, whether or not its
 * storage holds the election's lease.
 */
interface FencingRules extends RuleGroup {
  @Rule(
      value = "3.1",
      expects = "every acquire gives a greater epoch, under the same owner name too",
      lookAt = "acquires that recognise their owner, or give back a session that is still held")
  default void rule_3_1_everyAcquireGivesAGreaterEpoch() throws Exception {
    underTest().alsoUnderLease(this::everyAcquireGivesAGreaterEpoch);
  }

  private void everyAcquireGivesAGreaterEpoch(RegistryUnderTest registry) throws Exception {
    Storage storage = registry.open();
    long epoch = 0;
    for (int i = 0; i < 10; i++) {
      String owner = i % 3 == 0 ? "another" : "same";
      StorageSession session = storage.acquire(owner, Floor.NONE, RegistryUnderTest.timeout());
      long before = epoch;
      Assertions.assertTrue(
          session.epoch() > before, () -> "epoch " + session.epoch() + " after " + before);
      Assertions.assertEquals(session.epoch(), session.snapshot().epoch(), "the snapshot's epoch");
      session.snapshot().close();
      if (i % 2 == 0) {
        RegistryUnderTest.commit(session, Samples.put("a", "x"));
      }
      if (i % 4 == 0) {
        session.close();
      }
      epoch = session.epoch();
      Assertions.assertEquals(
          epoch, RegistryUnderTest.readEpoch(storage), "the epoch that a read sees");
    }
  }

  @Rule(
      value = "3.1",
      expects = "the epoch is greater than the floor's, and a floor below is no step back",
      lookAt = "acquire's floor")
  default void rule_3_1_theEpochExceedsTheFloor() throws Exception {
    underTest().alsoUnderLease(this::theEpochExceedsTheFloor);
  }

  private void theEpochExceedsTheFloor(RegistryUnderTest registry) throws Exception {
    Storage storage = registry.open();
    long floor = 5_000_000_000L;
    StorageSession above = storage.acquire("tck", new Floor(floor, 0), RegistryUnderTest.timeout());
    Assertions.assertTrue(above.epoch() > floor, () -> above.epoch() + " for the floor " + floor);
    StorageSession low = storage.acquire("tck", new Floor(3, 0), RegistryUnderTest.timeout());
    Assertions.assertTrue(
        low.epoch() > above.epoch(), () -> low.epoch() + " after " + above.epoch());
  }

  @Rule(
      value = "3.1",
      expects =
          "epochs go on after a restart, though nothing was committed in between, and though the"
              + " session was closed in order",
      lookAt =
          "an epoch that is kept in memory, written with the first commit only, or given back by"
              + " close()")
  default void rule_3_1_epochsGoOnAfterARestart() throws Exception {
    underTest().requires(Capability.DURABLE, "nothing outlives the process");
    underTest().alsoUnderLease(this::epochsGoOnAfterARestart);
  }

  private void epochsGoOnAfterARestart(RegistryUnderTest registry) throws Exception {
    long epoch = 0;
    for (int life = 0; life < 6; life++) {
      try (Storage storage = registry.open()) {
        Assertions.assertEquals(
            epoch, RegistryUnderTest.readEpoch(storage), "the epoch after a restart");
        StorageSession session = RegistryUnderTest.lead(storage);
        long before = epoch;
        Assertions.assertTrue(
            session.epoch() > before, () -> "epoch " + session.epoch() + " after " + before);
        epoch = session.epoch();
        if (life >= 3) {
          RegistryUnderTest.commit(session, Samples.put("a", "" + life));
        }
        if (life % 2 == 1) {
          session.close();
        }
      }
    }
  }

  @Rule(
      value = "3.2",
      expects =
          "once acquire has returned, no commit of an earlier session takes effect or is"
              + " acknowledged, whatever its shape: not even one that would change nothing",
      lookAt =
          "the check of the epoch inside the commit's atomic step, and every way around that step:"
              + " repeated batches, batches without a change, deletes, the header, large batches")
  default void rule_3_2_aFencedSessionCannotCommit() throws Exception {
    underTest().alsoUnderLease(this::aFencedSessionCannotCommit);
  }

  private void aFencedSessionCannotCommit(RegistryUnderTest registry) throws Exception {
    List<Storage> openings = openings(registry);
    StorageSession old = RegistryUnderTest.lead(openings.get(0));
    RegistryContents state = RegistryContents.EMPTY;
    int turn = 0;
    for (boolean written : new boolean[] {false, true}) {
      for (CommitShape shape : CommitShape.values()) {
        turn++;
        Batch own = Samples.puts(3, "own " + turn);
        state = state.afterCommitting(old, own);
        StorageSession later = RegistryUnderTest.lead(successor(registry, openings, turn));
        Batch latest = own;
        if (written) {
          latest = Samples.put("n1", "later " + turn);
          state = state.afterCommitting(later, latest);
        }
        Batch late = shape.batch(own, latest, state);
        StorageSession fenced = old;
        String what = shape + ", committed by the earlier session";
        ExpectedFailures.refused(
            FencedException.class, what, () -> RegistryUnderTest.commit(fenced, late));
        RegistryUnderTest.read(openings.get(0)).mustBe(state, "after " + what);
        old = registry.isUnderLease() ? RegistryUnderTest.lead(openings.get(0)) : later;
      }
    }
  }

  /** Two instances if the storage is shared: fencing must work across instances. */
  private static List<Storage> openings(RegistryUnderTest registry) throws Exception {
    Storage first = registry.open();
    return first.capabilities().contains(Capability.SHARED)
        ? List.of(first, registry.openRival())
        : List.of(first);
  }

  /** The instances take turns, but a lease holder is always replaced from the other one. */
  private static Storage successor(RegistryUnderTest registry, List<Storage> openings, int turn) {
    return openings.get(registry.isUnderLease() ? openings.size() - 1 : turn % openings.size());
  }

  @Rule(
      value = "3.2",
      expects = "an earlier session stays fenced after the later one has closed",
      lookAt = "a fence that is the later session's, and goes with it")
  default void rule_3_2_theFenceOutlivesTheLaterSession() throws Exception {
    underTest().alsoUnderLease(this::theFenceOutlivesTheLaterSession);
  }

  private void theFenceOutlivesTheLaterSession(RegistryUnderTest registry) throws Exception {
    Storage storage = registry.open();
    for (boolean written : new boolean[] {false, true}) {
      StorageSession old = RegistryUnderTest.lead(storage);
      RegistryUnderTest.commit(old, Samples.put("a", "old"));
      StorageSession later = RegistryUnderTest.lead(storage);
      if (written) {
        RegistryUnderTest.commit(later, Samples.put("a", "new"));
      }
      later.close();
      RegistryContents before = RegistryUnderTest.read(storage);
      ExpectedFailures.fencedCommit(
          old, "a commit of the earlier session, after the later has closed");
      RegistryUnderTest.read(storage).mustBe(before, "after the commit of a fenced session");
    }
  }

  @Rule(
      value = "3.3",
      expects = "a fenced session fails with FencedException from its next call on, for good",
      lookAt = "fenced sessions that work again, or change to another exception")
  default void rule_3_3_aFencedSessionStaysFenced() throws Exception {
    underTest().alsoUnderLease(this::aFencedSessionStaysFenced);
  }

  private void aFencedSessionStaysFenced(RegistryUnderTest registry) throws Exception {
    Storage storage = registry.open();
    StorageSession old = RegistryUnderTest.lead(storage);
    StorageSession idle = RegistryUnderTest.lead(storage);
    StorageSession latest = RegistryUnderTest.lead(storage);
    for (int i = 0; i < 5; i++) {
      ExpectedFailures.fencedConfirm(old, "confirm");
      ExpectedFailures.fencedCommit(old, "commit");
      RegistryUnderTest.commit(latest, Samples.put("a", "latest " + i));
    }
    latest.close();
    ExpectedFailures.fencedConfirm(idle, "confirm");
    ExpectedFailures.fencedCommit(old, "commit");
  }

  @Rule(
      value = "3.5",
      expects = "confirm says that the session is the latest, and writes no record and no version",
      lookAt = "confirms that commit something, or that do not ask the engine")
  default void rule_3_5_confirmWritesNothing() throws Exception {
    underTest().alsoUnderLease(this::confirmWritesNothing);
  }

  private void confirmWritesNothing(RegistryUnderTest registry) throws Exception {
    Storage storage = registry.open();
    StorageSession session = RegistryUnderTest.lead(storage);
    session.confirm(RegistryUnderTest.timeout());
    RegistryUnderTest.commit(session, Samples.put("a", "1"));
    RegistryContents before = RegistryUnderTest.read(storage);
    for (int i = 0; i < 10; i++) {
      session.confirm(RegistryUnderTest.timeout());
    }
    RegistryUnderTest.read(storage).mustBe(before, "after ten confirms");
    Assertions.assertEquals(
        before.version() + 1, RegistryUnderTest.commit(session, Samples.put("a", "2")));
  }

  @Rule(
      value = "3.5",
      expects = "confirm fails once another has acquired, however shortly after an own commit",
      lookAt = "a remembered commit or confirm, or a lease, that answers in place of the engine")
  default void rule_3_5_confirmRightAfterAnOwnCommitAsksAgain() throws Exception {
    underTest().alsoUnderLease(this::confirmRightAfterAnOwnCommitAsksAgain);
  }

  private void confirmRightAfterAnOwnCommitAsksAgain(RegistryUnderTest registry) throws Exception {
    List<Storage> openings = openings(registry);
    StorageSession old = RegistryUnderTest.lead(openings.get(0));
    for (int n = 1; n <= 10; n++) {
      RegistryUnderTest.commit(old, Samples.put("a", "" + n));
      if (n % 2 == 0) {
        old.confirm(RegistryUnderTest.timeout());
      }
      StorageSession later = RegistryUnderTest.lead(successor(registry, openings, n));
      ExpectedFailures.fencedConfirm(old, "confirm, once another has acquired");
      old = registry.isUnderLease() ? RegistryUnderTest.lead(openings.get(0)) : later;
    }
  }
}
