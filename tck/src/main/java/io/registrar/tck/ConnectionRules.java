package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assertions;

/** Rules 5.2 and 7.3 over a network: connections that are cut. Apply to storages that offer one. */
interface ConnectionRules extends RuleGroup {
  /** The time allowed for a few commits on a healthy connection. */
  Duration WORKS = Duration.ofSeconds(20);

  /** The same instance need not recover; the storage must work after reopening at the latest. */
  Duration WORKS_AGAIN = Duration.ofSeconds(3);

  @Rule(
      value = "5.2",
      expects =
          "a commit whose connection is cut, before or after the engine has it, is told truly",
      lookAt =
          "a lost answer that is called a failure, and a repetition that meets its own first try")
  default void rule_5_2_aCommitWhoseConnectionIsCutIsToldTruly() throws Exception {
    Faults.Connection connection = underTest().offeredConnection();
    Storage direct = underTest().open();
    Markers markers = new Markers(10);
    try (TcpProxy proxy = TcpProxy.to(connection.engine())) {
      StorageTarget far = connection.detour().through(underTest().target(), proxy.address());
      for (int n = 2; n <= 24; n += 2) {
        OutcomeRules.Outcome told = commitThatIsCut(far, proxy, n);
        boolean there = Markers.has(RegistryUnderTest.read(direct), n);
        if (told != OutcomeRules.Outcome.UNKNOWN) {
          Assertions.assertEquals(
              told == OutcomeRules.Outcome.COMMITTED,
              there,
              "batch " + n + " was told " + told + "; it is there");
        }
        mustStay(direct, markers, n, told);
      }
    }
  }

  private static OutcomeRules.Outcome commitThatIsCut(StorageTarget far, TcpProxy proxy, int n)
      throws StorageException {
    try (Storage storage = far.openPatiently()) {
      StorageSession session = RegistryUnderTest.lead(storage);
      // To the engine: not all of it arrives. To the client: all or part of the answer is lost.
      Direction direction = n % 4 == 0 ? Direction.TO_SERVER : Direction.TO_CLIENT;
      long before = proxy.passed(direction);
      Batch whole = new Markers(10).batch(n - 1);
      Duration timeout = RegistryUnderTest.timeout();
      RetryBudget.with("commit", timeout, () -> session.commit(whole, timeout));
      // The next commit has the same length, so the cut hits its first, middle or last byte.
      long bytes = Math.max(1, proxy.passed(direction) - before);
      proxy.cutAfter(direction, (bytes - 1) * (n / 4 % 3) / 2);
      return OutcomeRules.outcome(session, n, timeout);
    } finally {
      proxy.heal();
    }
  }

  /** An acquire permanently resolves an unknown outcome (5.3). */
  private static void mustStay(Storage direct, Markers markers, int n, OutcomeRules.Outcome told)
      throws StorageException {
    try (StorageSession session = direct.acquire("tck", Floor.NONE, RegistryUnderTest.timeout())) {
      RegistryContents fence = RegistryContents.drain(session.snapshot());
      markers.last(fence, "after a cut commit that was told " + told);
      if (told != OutcomeRules.Outcome.UNKNOWN) {
        Assertions.assertEquals(
            told == OutcomeRules.Outcome.COMMITTED,
            Markers.has(fence, n),
            "batch " + n + " was told " + told + "; after the next acquire it is there");
      }
      RegistryUnderTest.read(direct).mustBe(fence, "read after the acquire that settled it");
    }
  }

  @Rule(
      value = "5.3",
      expects =
          "a commit whose last bytes were held up in the network, and arrive after the next acquire,"
              + " changes nothing: where nobody else commits, either",
      lookAt = "the condition that the engine itself checks with the write: the epoch, or the head")
  default void rule_5_3_aCommitThatArrivesLateChangesNothing() throws Exception {
    Faults.Connection connection = underTest().offeredConnection();
    Duration timeout = Deadline.scaled(Duration.ofSeconds(1));
    Storage direct = underTest().open();
    try (TcpProxy proxy = TcpProxy.to(connection.engine())) {
      StorageTarget far = connection.detour().through(underTest().target(), proxy.address());
      try (Storage storage = far.openPatiently()) {
        StorageSession session = RegistryUnderTest.lead(storage);
        long bytes = 0;
        // The first may prepare something, and the third is as long as the second.
        for (int n = 1; n <= 2; n++) {
          long before = proxy.passed(Direction.TO_SERVER);
          Batch batch = new Markers(10).batch(n);
          RetryBudget.with(
              "commit", timeout, () -> session.commit(batch, RegistryUnderTest.timeout()));
          bytes = proxy.passed(Direction.TO_SERVER) - before;
        }
        proxy.holdAfter(Direction.TO_SERVER, Math.max(0, bytes - 1));
        OutcomeRules.Outcome told = OutcomeRules.outcome(session, 3, timeout);
        mustStay(direct, new Markers(10), 3, told);
        RegistryContents settled = RegistryUnderTest.read(direct);
        proxy.release(Direction.TO_SERVER);
        // The delay gives the held bytes time to arrive.
        LockSupport.parkNanos(OutcomeRules.STRAGGLES.toNanos());
        RegistryUnderTest.read(direct).mustBe(settled, "after the late bytes had arrived");
      } finally {
        proxy.heal();
      }
    }
  }

  @Rule(
      value = "7.3",
      expects =
          "without a connection a commit fails cleanly and in time; afterwards, after reopening at"
              + " the latest, the storage works again with all that was acknowledged, and with"
              + " nothing that was told as without effect",
      lookAt =
          "reconnecting without a deadline, pools that keep dead connections, and what is sent once"
              + " more after it was called a failure")
  default void rule_7_3_aLostConnectionFailsCommitsCleanly() throws Exception {
    Faults.Connection connection = underTest().offeredConnection();
    Duration timeout = Deadline.scaled(Duration.ofSeconds(2));
    ReportedOutcomes told = new ReportedOutcomes();
    try (TcpProxy proxy = TcpProxy.to(connection.engine())) {
      StorageTarget far = connection.detour().through(underTest().target(), proxy.address());
      try (Storage storage = far.open()) {
        EnduringHolder holder = new EnduringHolder(storage, timeout, told, (n, outcome) -> {});
        holder.commitUntilAcknowledged(3, WORKS);
        proxy.partition();
        Assertions.assertNotEquals(
            OutcomeRules.Outcome.COMMITTED,
            holder.commitNext(),
            "a commit that could reach nobody");
        proxy.heal();
        holder.commitUntilAcknowledged(3, WORKS_AGAIN);
      } finally {
        proxy.heal();
      }
      try (Storage storage = far.openSteadily()) {
        StorageSession session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
        told.mustAllow(RegistryContents.drain(session.snapshot()), "after reopening");
        RegistryUnderTest.commit(session, Samples.put("b", "works again"));
      }
    }
  }
}
