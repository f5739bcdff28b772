package io.registrar.tck;

import static io.registrar.tck.ElectionRules.A_MOMENT;
import static io.registrar.tck.ElectionRules.FIRST;
import static io.registrar.tck.ElectionRules.LONGEST_LEASE;
import static io.registrar.tck.ElectionRules.SECOND;

import io.registrar.spi.Capability;
import io.registrar.spi.Election;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Assertions;

/** The part of rule 8.3 that an election may decline: ending another process's leadership. */
interface DeposalRules extends RuleGroup {
  @Rule(
      value = "8.3",
      expects = "depose() ends the leadership that it names and no other, unless that is renewed",
      lookAt = "identify(), renew() and the condition of the write in depose()")
  default void rule_8_3_aDeposalEndsOnlyTheSilentLeadershipThatItNames() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    Election here = underTest().open().election();
    Election there = underTest().open().election();
    Optional<String> earlier;
    try (ElectedCandidate first = ElectedCandidate.of(here, FIRST)) {
      earlier = here.identify(first.leadership());
    }
    if (earlier.isEmpty()) {
      Assertions.assertThrows(
          NotSupportedException.class,
          () -> there.depose("unknown", Duration.ZERO, RegistryUnderTest.timeout()),
          "an election that identifies no leadership cannot depose one");
      return;
    }
    ElectedCandidate.mustKeepTheLead(
        "when another leadership was deposed", () -> outlastsOthers(here, there, earlier.get()));
    ElectedCandidate.mustKeepTheLead(
        "although it renewed during the notice", () -> callsOff(here, there));
    mustBeDeposed(here, there);
  }

  private static boolean outlastsOthers(Election here, Election there, String earlier)
      throws Exception {
    try (ElectedCandidate next = ElectedCandidate.of(here, FIRST)) {
      Assertions.assertNotEquals(earlier, identity(here, next), "two leaderships' identities");
      Assertions.assertTrue(depose(there, earlier, Duration.ZERO), "an earlier one does not lead");
      Assertions.assertTrue(depose(there, "../x", Duration.ZERO), "an unknown one does not lead");
      return next.outlasts(there, A_MOMENT);
    }
  }

  private static boolean callsOff(Election here, Election there) throws Exception {
    try (ElectedCandidate leader = ElectedCandidate.of(here, FIRST);
        Workers workers = new Workers()) {
      String identity = identity(here, leader);
      Future<Boolean> ended =
          workers.start(() -> depose(there, identity, Deadline.scaled(A_MOMENT)));
      do {
        here.renew(leader.leadership());
      } while (!leader.leadership().awaitEnd(Duration.ofMillis(35)) && !ended.isDone());
      boolean calledOff = !Workers.result(ended);
      leader.mustBeKnownTo(there);
      return calledOff && !leader.leadership().awaitEnd(Duration.ZERO);
    }
  }

  private static void mustBeDeposed(Election here, Election there) throws Exception {
    try (ElectedCandidate leader = ElectedCandidate.of(here, FIRST)) {
      String identity = identity(here, leader);
      Deadline end = Deadline.after(LONGEST_LEASE);
      while (!depose(there, identity, Duration.ZERO)) { // an ordinary renewal may come between
        TooLate.unless(!end.hasPassed(), () -> "a leadership cannot be deposed");
      }
      Duration timeout = RegistryUnderTest.timeout();
      Assertions.assertEquals(
          Optional.empty(),
          RetryBudget.with("leader", timeout, () -> there.leader(timeout)),
          "the leader after a deposal");
      try (ElectedCandidate second = ElectedCandidate.of(there, SECOND)) {
        here.renew(leader.leadership());
        TooLate.unless(
            leader.leadership().awaitEnd(Deadline.scaled(ElectionRules.IN_VAIN)),
            () -> "a leader was deposed, has renewed, and leads on");
        second.mustBeKnownTo(there);
      }
    }
  }

  private static String identity(Election election, ElectedCandidate leader) {
    String identity = election.identify(leader.leadership()).orElse("");
    Assertions.assertTrue(
        identity.matches("[!-~]{1,256}"), () -> "the identity '" + identity + "' is malformed");
    return identity;
  }

  private static boolean depose(Election election, String identity, Duration notice)
      throws StorageException {
    Duration timeout = RegistryUnderTest.timeout().plus(notice);
    return RetryBudget.with("depose", timeout, () -> election.depose(identity, notice, timeout));
  }
}
