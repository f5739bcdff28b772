package io.registrar.tck;

import io.registrar.spi.Capability;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.TroubleReports;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assertions;

/** Rules 5.1 to 5.4: a failed call reports its outcome accurately and in time. */
interface OutcomeRules extends RuleGroup {
  /** How long a call may overrun its timeout on a busy machine. */
  Duration MARGIN = Duration.ofSeconds(5);

  /** How much later a batch of unknown outcome may arrive and still be detected. */
  Duration STRAGGLES = Duration.ofMillis(400);

  /** The number of unknown outcomes after which the kit waits for a delayed write. */
  int WAITED_FOR = 3;

  @Rule(
      value = "5.1",
      expects = "a commit that fails with a certain exception has no effect, now or later",
      lookAt = "refusals that come after the write")
  default void rule_5_1_aFailedCommitHasNoEffect() throws Exception {
    Storage storage = underTest().open();
    StorageSession fenced = RegistryUnderTest.lead(storage);
    StorageSession closed = RegistryUnderTest.lead(storage);
    StorageSession latest = RegistryUnderTest.lead(storage);
    RegistryUnderTest.commit(latest, Samples.put("a", "1"));
    closed.close();
    RegistryContents before = RegistryUnderTest.read(storage);
    for (int i = 0; i < 3; i++) {
      ExpectedFailures.fencedCommit(fenced, "a commit of a fenced session");
      try {
        RegistryUnderTest.commit(closed, Samples.put("a", "closed"));
        Assertions.fail("a closed session that was fenced has committed");
      } catch (ClosedException | FencedException either) {
        RegistryUnderTest.read(storage).mustBe(before, "after " + either);
      }
    }
  }

  @Rule(
      value = "5.2",
      expects =
          "an interrupted commit ends in its version, in a certain failure, or unknown: the truth",
      lookAt = "InterruptedException turned into a definite failure after the write was sent")
  default void rule_5_2_anInterruptedCommitIsToldTruly() throws Exception {
    commitUnder(80, new InterruptedCommits());
  }

  private static Duration shortTimeout(int n) {
    return Duration.ofNanos(n % 2 == 0 ? 1 : n * 50_000L);
  }

  @Rule(
      value = "5.3",
      expects =
          "a session whose commit ended unknown is over, and what the next acquire tells holds",
      lookAt =
          "sessions that go on after CommitUnknownException; stragglers that land later, above all"
              + " where nobody else commits: a condition on the version alone lets them in")
  default void rule_5_3_afterAnUnknownOutcomeTheSessionIsOver() throws Exception {
    Storage storage = underTest().openBare();
    StorageSession session = RegistryUnderTest.lead(storage);
    int unknown = 0;
    Attempt interrupted = new InterruptedCommits();
    for (int n = 1; n <= 60; n++) {
      Outcome told =
          n % 2 == 0 ? interrupted.make(session, n) : outcome(session, n, shortTimeout(n));
      if (told == Outcome.UNKNOWN) {
        unknown++;
        mustBeOver(session);
        RegistryContents settled = mustStaySettled(storage, unknown);
        if (unknown == WAITED_FOR && storage.capabilities().contains(Capability.DURABLE)) {
          storage.close();
          storage = underTest().openBare();
          RegistryUnderTest.read(storage).mustBe(settled, "after reopening, with no commit since");
        }
        session = RegistryUnderTest.lead(storage);
        RegistryUnderTest.read(storage).mustBe(settled, "after one more acquire");
      }
    }
    if (unknown == 0) {
      throw new NotApplicable("none of 60 commits that were cut short ended unknown");
    }
  }

  /** Makes no commit meanwhile, because one could by itself block a straggler. */
  private static RegistryContents mustStaySettled(Storage storage, int unknown)
      throws StorageException {
    if (unknown == 2) {
      LockSupport.parkNanos(STRAGGLES.toNanos());
    }
    StorageSession session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
    RegistryContents fence = RegistryContents.drain(session.snapshot());
    RegistryUnderTest.read(storage).mustBe(fence, "read after the acquire that settled it");
    if (unknown <= WAITED_FOR) {
      // The delay gives a request in flight time to arrive.
      LockSupport.parkNanos(STRAGGLES.toNanos());
      RegistryUnderTest.read(storage)
          .mustBe(fence, "read " + STRAGGLES.toMillis() + " ms later, with no commit since");
    }
    return fence;
  }

  private static void mustBeOver(StorageSession over) throws StorageException {
    for (int i = 0; i < 2; i++) {
      ClosedException refusal =
          ExpectedFailures.refused(
              ClosedException.class,
              "a commit of a session that is over",
              () -> RegistryUnderTest.commit(over, Samples.put("a", "over")));
      Assertions.assertInstanceOf(
          CommitUnknownException.class, refusal.getCause(), "the first failure is the cause");
    }
  }

  @Rule(
      value = "5.4",
      expects = "a commit with a timeout too short to succeed ends in time, and tells the truth",
      lookAt =
          "waits without a timeout, and timeouts reported as failures after the write was sent")
  default void rule_5_4_aCommitEndsWithinItsTimeout() throws Exception {
    commitUnder(
        40,
        (session, n) -> {
          Duration timeout = shortTimeout(n);
          long began = System.nanoTime();
          Outcome outcome = outcome(session, n, timeout);
          mustBeInTime("commit", timeout, began);
          return outcome;
        });
  }

  @Rule(
      value = "5.4",
      expects =
          "acquire, read and confirm end within their timeouts, fail as Unavailable only, and the"
              + " storage goes on",
      lookAt = "waits without a timeout; a late reply that the next call takes for its own")
  default void rule_5_4_everyOtherCallEndsWithinItsTimeout() throws Exception {
    Storage storage = underTest().open();
    Survivor survivor = new Survivor(storage, RegistryContents.EMPTY);
    for (Duration timeout : List.of(Duration.ofNanos(1), Duration.ofMillis(1))) {
      StorageSession session = RegistryUnderTest.lead(storage);
      inTime("read", timeout, () -> storage.read(timeout).close());
      survivor.mustGoOnAfter("a read with a timeout of " + timeout, session);
      inTime("confirm", timeout, () -> session.confirm(timeout));
      survivor.mustGoOnAfter("a confirm with a timeout of " + timeout, session);
      inTime("acquire", timeout, () -> storage.acquire("tck", Floor.NONE, timeout).close());
      survivor.mustWorkAfter("an acquire with a timeout of " + timeout);
    }
  }

  /** A commit's outcome as reported to its caller. */
  enum Outcome {
    COMMITTED,
    NO_EFFECT,
    UNKNOWN
  }

  /** One commit of batch n under some fault. */
  @FunctionalInterface
  interface Attempt {
    Outcome make(StorageSession session, int n) throws Exception;
  }

  private void commitUnder(int attempts, Attempt attempt) throws Exception {
    RetryingStorage storage = underTest().openBare();
    Markers markers = new Markers(10);
    StorageSession session = RegistryUnderTest.lead(storage);
    long version = 0;
    Set<Outcome> seen = EnumSet.noneOf(Outcome.class);
    for (int n = 1; n <= attempts; n++) {
      Outcome told = attempt.make(session, n);
      if (told == Outcome.UNKNOWN) {
        session = storage.acquire("tck", Floor.NONE, RegistryUnderTest.timeout());
      }
      // Once for each outcome, because a storage may take seconds to clear its report.
      if (seen.add(told)) {
        TroubleReports.mustClear(storage, "after a commit that was told " + told);
      }
      RegistryContents state =
          told == Outcome.UNKNOWN
              ? RegistryContents.drain(session.snapshot())
              : RegistryUnderTest.read(storage);
      markers.last(state, "after a commit that was told " + told);
      boolean there = Markers.has(state, n);
      if (told != Outcome.UNKNOWN) {
        Assertions.assertEquals(
            told == Outcome.COMMITTED, there, "batch " + n + " was told " + told + "; it is there");
      }
      version += there ? 1 : 0;
      Assertions.assertEquals(version, state.version(), "the version after " + n + " attempts");
      RegistryUnderTest.read(storage).mustBe(state, "read again");
    }
    Survivor.of(new SteadyStorage(storage)).mustWorkAfter("commits that were cut short");
  }

  static Outcome outcome(StorageSession session, int n, Duration timeout) throws StorageException {
    try {
      session.commit(new Markers(10).batch(n), timeout);
      return Outcome.COMMITTED;
    } catch (UnavailableException e) {
      return Outcome.NO_EFFECT;
    } catch (CommitUnknownException e) {
      return Outcome.UNKNOWN;
    }
  }

  private static void inTime(String what, Duration timeout, ExpectedFailures.Call call)
      throws StorageException {
    long began = System.nanoTime();
    try {
      call.make();
    } catch (UnavailableException allowed) {
      Assertions.assertNotNull(allowed.getMessage(), "an error says what was tried");
    }
    mustBeInTime(what, timeout, began);
  }

  static void mustBeInTime(String what, Duration timeout, long began) {
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    TooLate.unless(
        took.compareTo(timeout.plus(Deadline.scaled(MARGIN))) < 0,
        () -> what + " took " + took + " with a timeout of " + timeout);
  }
}
