package io.registrar.tck;

import io.registrar.spi.Candidate;
import io.registrar.spi.Capability;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Assertions;

/**
 * Rules 8.1 to 8.3. Apply to storages that declare ELECTION. On a stalled machine a leader may lose
 * its lease at any time; once notified, it no longer counts as a leader.
 */
interface ElectionRules extends RuleGroup {
  /** Longer than any lease that a test is likely to configure. */
  Duration LONGEST_LEASE = Duration.ofSeconds(25);

  /** How long a losing candidate waits: long enough for a storage on a busy machine to answer. */
  Duration IN_VAIN = Duration.ofSeconds(3);

  /** Longer than the usual lease of ten seconds. */
  Duration HELD = Duration.ofSeconds(12);

  /** Long enough for a release that is sent in the background to arrive. */
  Duration A_MOMENT = Duration.ofMillis(300);

  Candidate FIRST = new Candidate("first", "http://127.0.0.1:1");
  Candidate SECOND = new Candidate("second", "http://127.0.0.1:2");

  @Rule(
      value = "8.1",
      expects =
          "a leader keeps the lead beyond its lease, another waits in vain, and all are told who leads",
      lookAt = "the condition under which a lease is taken, and its renewal")
  default void rule_8_1_atMostOneCandidateLeads() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    Storage leading = underTest().open();
    Storage waiting = underTest().open();
    Election here = leading.election();
    Election there = waiting.election();
    Assertions.assertEquals(Optional.empty(), here.leader(RegistryUnderTest.timeout()));
    ElectedCandidate.mustKeepTheLead(
        "within " + HELD + " although nothing hindered its renewal",
        () -> {
          // A short timeout first: it bounds the campaign, and must not bound the renewals.
          Optional<ElectedCandidate> won = ElectedCandidate.within(IN_VAIN, here, FIRST);
          try (ElectedCandidate first =
              won.isPresent() ? won.get() : ElectedCandidate.of(here, FIRST)) {
            return first.outlasts(there, HELD);
          }
        });
    Survivor.of(waiting).mustWorkAfter("a campaign timed out");
    Survivor.of(leading).mustWorkAfter("awaitEnd timed out and the leadership was closed");
  }

  @Rule(
      value = "8.2",
      expects = "a leader whose process is killed is replaced, and needs nobody's help for that",
      lookAt = "leases that do not run out, and locks that outlive their process")
  default void rule_8_2_aLeaderThatDiesIsReplaced() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    Election here = underTest().open().election();
    try (ChildJvm child = underTest().child()) {
      TargetProcess.tell(child, "open", "opened");
      TargetProcess.tell(child, "campaign", "leads");
      child.kill();
    }
    try (ElectedCandidate next = ElectedCandidate.of(here, SECOND)) {
      next.mustBeKnownTo(here);
    }
  }

  @Rule(
      value = "8.3",
      expects = "a leader that resigns has ended, and the candidate that waits leads",
      lookAt = "resign(): the lease must be given back")
  default void rule_8_3_aResignationHandsOver() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    Storage leading = underTest().open();
    Storage waiting = underTest().open();
    Election here = leading.election();
    Election there = waiting.election();
    // One release may get lost, and its lease is then left to run out.
    for (int attempt = 1; !handsOver(here, there); attempt++) {
      TooLate.unless(
          attempt < 3,
          () ->
              "a leader was still told as the leader "
                  + Deadline.scaled(releasedWithin())
                  + " after it had resigned, 3 times");
    }
    Survivor.of(leading).mustWorkAfter("a resignation");
    Survivor.of(waiting).mustWorkAfter("a campaign that waited, and the close of its leadership");
  }

  /**
   * The time in which a resignation must show: less than what is left of most leases. It is no
   * constant, because users' tests would inherit that.
   */
  private static Duration releasedWithin() {
    return Duration.ofSeconds(1);
  }

  /** Returns false if the successor may owe its lead to the lease's expiry. */
  private static boolean handsOver(Election here, Election there) throws Exception {
    Leadership first = ElectedCandidate.of(here, FIRST).leadership();
    try (Workers workers = new Workers()) {
      Future<ElectedCandidate> waiting =
          workers.startWaiting(() -> ElectedCandidate.of(there, SECOND));
      first.resign();
      first.resign();
      Assertions.assertTrue(first.awaitEnd(Duration.ZERO), "a resigned leadership has ended");
      boolean released = isReleased(here, waiting);
      try (ElectedCandidate second = Workers.result(waiting)) {
        second.mustBeKnownTo(here);
      }
      return released;
    }
  }

  private static boolean isReleased(Election asked, Future<?> successor) throws StorageException {
    Duration timeout = RegistryUnderTest.timeout();
    Deadline end = Deadline.after(releasedWithin());
    while (!successor.isDone() && !end.hasPassed()) {
      LockSupport.parkNanos(2_000_000);
    }
    return successor.isDone()
        || !RetryBudget.with("leader", timeout, () -> asked.leader(timeout))
            .equals(Optional.of(FIRST));
  }

  @Rule(
      value = "8.3",
      expects = "closing an old leadership leaves its successor alone, even the same candidate",
      lookAt = "resign(): it must release the term that it won, and only once")
  default void rule_8_3_closingAnOldLeadershipHarmsNobody() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    Election here = underTest().open().election();
    Election there = underTest().open().election();
    for (boolean same : new boolean[] {false, true}) {
      ElectedCandidate.mustKeepTheLead(
          "when an old leadership was closed",
          () -> {
            ElectedCandidate old = ElectedCandidate.of(here, FIRST);
            old.leadership().resign();
            try (ElectedCandidate next =
                same ? ElectedCandidate.of(here, FIRST) : ElectedCandidate.of(there, SECOND)) {
              old.close();
              Assertions.assertTrue(old.leadership().awaitEnd(Duration.ZERO), "the old has ended");
              return next.outlasts(same ? there : here, A_MOMENT);
            }
          });
    }
  }

  @Rule(
      value = "8.3",
      expects = "a standby that is announced, or named as successor, and never comes blocks nobody",
      lookAt = "announce() and nameSuccessor(): a preference must end after a few seconds")
  default void rule_8_3_aSuccessorThatNeverComesBlocksNobody() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    Election here = underTest().open().election();
    Election absent = underTest().open().election();
    Election there = underTest().open().election();
    absent.announce(SECOND);
    try (ElectedCandidate first = ElectedCandidate.of(here, FIRST)) {
      first.mustBeKnownTo(there);
      name(here, absent);
    }
    ElectedCandidate.of(there, new Candidate("third", "http://127.0.0.1:3")).close();
  }

  private void name(Election leaders, Election absent) throws StorageException {
    for (Deadline end = Deadline.after(IN_VAIN.multipliedBy(3)); ; ) {
      try {
        Assertions.assertEquals(
            SECOND.address(), leaders.nameSuccessor(SECOND.address()), "the successor's address");
        return;
      } catch (NotSupportedException allowed) {
        return;
      } catch (UnavailableException unknownSoFar) {
        if (end.hasPassed()) {
          throw new NotApplicable("no successor can be named: " + unknownSoFar.getMessage());
        }
        // An election may know only those standbys that have campaigned.
        ElectedCandidate.within(Duration.ofSeconds(1), absent, SECOND)
            .ifPresent(ElectedCandidate::close);
      }
    }
  }
}
