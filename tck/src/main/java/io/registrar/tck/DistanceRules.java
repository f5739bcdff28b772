package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import org.junit.jupiter.api.Assertions;

/**
 * Rules 2.3 and 3.2 with epochs and versions that collide in a narrower numeric type. A floor
 * reaches in one call the values that a registry reaches after years, or by a migration.
 */
interface DistanceRules extends RuleGroup {
  /** Where 16 and 32 bits wrap, an int changes sign, and a double loses precision. */
  long[] DISTANCES = {1L << 16, 1L << 31, 1L << 32, 1L << 53};

  @Rule(
      value = "3.2",
      expects = "a session is fenced by a later one however far apart their epochs are",
      lookAt =
          "epochs that pass through an int, a short or a double, in memory, in a column or in JSON,"
              + " and differences that overflow")
  default void rule_3_2_theFenceHoldsBetweenEpochsFarApart() throws Exception {
    underTest().alsoUnderLease(this::theFenceHoldsBetweenEpochsFarApart);
  }

  private void theFenceHoldsBetweenEpochsFarApart(RegistryUnderTest registry) throws Exception {
    Storage storage = registry.open();
    StorageSession old = RegistryUnderTest.lead(storage);
    RegistryContents state =
        RegistryContents.EMPTY.afterCommitting(old, Samples.put("a", "before"));
    // The epoch's increment per acquire, usually one, must be subtracted from the floor.
    long step = old.epoch();
    for (long distance : DISTANCES) {
      // Also test the adjacent epoch: above 2^53 a double cannot distinguish them.
      for (long apart : new long[] {distance, step}) {
        long epoch = old.epoch() + apart;
        StorageSession later = RegistryUnderTest.lead(storage, new Floor(epoch - step, 0));
        Assertions.assertEquals(
            later.epoch(), RegistryUnderTest.readEpoch(storage), "the epoch that a read sees");
        mustBeFenced(old, later);
        RegistryUnderTest.read(storage).mustBe(state, "after the commit of a fenced session");
        later.confirm(RegistryUnderTest.timeout());
        state = state.afterCommitting(later, Samples.put("a", "of epoch " + later.epoch()));
        old = later;
      }
    }
    mustGoOnAfterARestart(registry, storage, old.epoch(), state);
  }

  private static void mustBeFenced(StorageSession old, StorageSession later) {
    String what = " of epoch " + old.epoch() + ", where " + later.epoch() + " is the latest";
    ExpectedFailures.fencedCommit(old, "a commit" + what);
    ExpectedFailures.fencedConfirm(old, "confirm" + what);
  }

  @Rule(
      value = "2.3",
      expects =
          "the first commit after an acquire exceeds a floor however far it is, and is a state of"
              + " its own",
      lookAt =
          "versions that pass through an int, a short or a double, and caches that know a state by"
              + " such a version")
  default void rule_2_3_versionsFarApartAreTwo() throws Exception {
    Storage storage = underTest().open();
    StorageSession session = RegistryUnderTest.lead(storage);
    RegistryContents state =
        RegistryContents.EMPTY.afterCommitting(session, Samples.put("a", "before"));
    for (long distance : DISTANCES) {
      // A commit exceeds the floor by one: test exactly the distance, and one more.
      for (long below : new long[] {1, 0}) {
        long floor = state.version() + distance - below;
        session = RegistryUnderTest.lead(storage, new Floor(0, floor));
        Batch jump = Samples.put("a", "beyond " + floor);
        long version = RegistryUnderTest.commit(session, jump);
        Assertions.assertTrue(version > floor, () -> "version " + version + ", floor " + floor);
        RegistryUnderTest.read(storage).mustBe(state.after(jump, version), "beyond " + floor);
        Batch next = Samples.delete("a");
        long following = RegistryUnderTest.commit(session, next);
        Assertions.assertEquals(version + 1, following, "the version after " + version);
        state = state.after(next, following);
        RegistryUnderTest.read(storage).mustBe(state, "one commit later");
      }
    }
    mustGoOnAfterARestart(underTest(), storage, session.epoch(), state);
  }

  private static void mustGoOnAfterARestart(
      RegistryUnderTest registry, Storage storage, long epoch, RegistryContents state)
      throws StorageException {
    if (!storage.capabilities().contains(Capability.DURABLE)) {
      return;
    }
    storage.close();
    Storage again = registry.open();
    Assertions.assertEquals(epoch, RegistryUnderTest.readEpoch(again), "the epoch after a restart");
    RegistryUnderTest.read(again).mustBe(state, "after a restart");
    StorageSession session = RegistryUnderTest.lead(again);
    Assertions.assertTrue(
        session.epoch() > epoch, () -> "epoch " + session.epoch() + " after " + epoch);
    Assertions.assertEquals(
        state.version() + 1,
        RegistryUnderTest.commit(session, Samples.put("b", "after")),
        "the version after a restart");
  }
}
