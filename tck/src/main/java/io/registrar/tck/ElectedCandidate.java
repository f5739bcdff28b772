package io.registrar.tck;

import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Assertions;

/** A candidate that has won. On a stalled machine it may lose its lease, but not every time. */
record ElectedCandidate(Candidate candidate, Leadership leadership) implements AutoCloseable {
  private static final Candidate RIVAL = new Candidate("rival", "http://127.0.0.1:9");
  private static final int ATTEMPTS = 3;

  /** Campaigns for this long at most, and again if the election is unavailable. */
  static Optional<ElectedCandidate> within(Duration time, Election election, Candidate candidate)
      throws StorageException {
    Duration timeout = Deadline.scaled(time);
    return RetryBudget.with("campaign", timeout, () -> election.campaign(candidate, timeout))
        .map(won -> new ElectedCandidate(candidate, won));
  }

  static ElectedCandidate of(Election election, Candidate candidate) throws StorageException {
    Duration time = ElectionRules.LONGEST_LEASE;
    return within(time, election, candidate)
        .orElseThrow(() -> new TooLate(candidate.id() + " has not led within " + time));
  }

  /** Retries the trial until it returns true, which means that its leader kept the lead. */
  static void mustKeepTheLead(String when, Callable<Boolean> trial) throws Exception {
    for (int attempt = 1; !trial.call(); attempt++) {
      TooLate.unless(
          attempt < ATTEMPTS, () -> "a leader lost its lease " + when + ", " + ATTEMPTS + " times");
    }
  }

  /** Fails if this one believes that it leads, and the election names another or nobody. */
  void mustBeKnownTo(Election asked) throws Exception {
    Duration timeout = RegistryUnderTest.timeout();
    Optional<Candidate> told = RetryBudget.with("leader", timeout, () -> asked.leader(timeout));
    Assertions.assertTrue(
        told.equals(Optional.of(candidate)) || leadership.awaitEnd(Duration.ZERO),
        () -> candidate.id() + " leads, and the leader is told as " + told);
  }

  /** Whether it still leads after a rival has campaigned for this long; fails if both lead. */
  boolean outlasts(Election rivals, Duration time) throws Exception {
    try (Workers workers = new Workers()) {
      Future<Boolean> twoLead = workers.start(() -> leadsBeside(rivals, time));
      do {
        mustBeKnownTo(rivals);
      } while (!twoLead.isDone() && !leadership.awaitEnd(Duration.ofMillis(200)));
      Assertions.assertFalse(Workers.result(twoLead), "two candidates lead at once");
      return !leadership.awaitEnd(Duration.ZERO);
    }
  }

  private boolean leadsBeside(Election rivals, Duration time) throws Exception {
    for (Deadline end = Deadline.after(time); !end.hasPassed(); ) {
      try {
        Optional<Leadership> won = rivals.campaign(RIVAL, end.left().plusMillis(1));
        if (won.isPresent()) {
          try (Leadership rival = won.get()) {
            return !leadership.awaitEnd(Duration.ZERO);
          }
        }
      } catch (UnavailableException hasNotWon) {
        leadership.awaitEnd(Duration.ofMillis(20));
      }
    }
    return false;
  }

  @Override
  public void close() {
    leadership.close();
  }
}
