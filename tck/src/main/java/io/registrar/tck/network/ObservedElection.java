package io.registrar.tck.network;

import static io.registrar.tck.network.TrialScript.LONG_TIMEOUT;
import static io.registrar.tck.network.TrialScript.SHORT_TIMEOUT;

import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.history.Finding;
import io.registrar.tck.history.ObservedRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Makes the calls of one trial's election, and fails if two candidates lead at once. Thread-safe.
 */
final class ObservedElection {
  /** Longer than the usual lease of ten seconds. */
  static final Duration LEASE = SHORT_TIMEOUT.multipliedBy(13);

  /** How long a leader may take to notice that its lease has run out. */
  static final Duration NOTICE = SHORT_TIMEOUT.dividedBy(4);

  record Term(Candidate candidate, Leadership leadership) {}

  private final ObservedRegistry registry;
  private final List<Term> terms = new CopyOnWriteArrayList<>();

  ObservedElection(ObservedRegistry registry) {
    this.registry = registry;
  }

  /** All terms that were won, in their order. */
  List<Term> terms() {
    return List.copyOf(terms);
  }

  boolean namesNobody(Storage asked) {
    try {
      return asked.election().leader(SHORT_TIMEOUT).isEmpty();
    } catch (StorageException e) {
      registry.mustBeAllowed("leader", asked, e);
      return false;
    }
  }

  void mustBeNamed(Term term, Storage asked) {
    if (!leads(term, Duration.ZERO)) {
      return;
    }
    try {
      Optional<Candidate> named = asked.election().leader(LONG_TIMEOUT);
      if (!named.equals(Optional.of(term.candidate())) && leads(term, NOTICE)) {
        throw ObservedRegistry.late(
            "8.1, 8.3", term.candidate().id() + " leads, and the leader is told as " + named);
      }
    } catch (StorageException e) {
      registry.mustBeAllowed("leader", asked, e);
    }
  }

  void resign(Term term) throws StorageException {
    registry.timed(
        "resign",
        Duration.ofSeconds(5),
        () -> {
          term.leadership().resign();
          return term;
        });
    if (leads(term, Duration.ZERO)) {
      throw new Finding("8.3", term.candidate().id() + " has resigned, and leads on");
    }
  }

  Term mustWin(Storage storage, Candidate candidate) {
    Duration time = LEASE.multipliedBy(2);
    return ObservedRegistry.patiently(
        "8.2", "a campaign while nobody leads", time, () -> campaign(storage, candidate, time));
  }

  Optional<Term> campaign(Storage storage, Candidate candidate, Duration timeout) {
    try {
      Optional<Term> won =
          registry
              .timed("campaign", timeout, () -> storage.election().campaign(candidate, timeout))
              .map(leadership -> new Term(candidate, leadership));
      won.ifPresent(this::mustLeadAlone);
      return won;
    } catch (StorageException e) {
      registry.mustBeAllowed("campaign", storage, e);
      return Optional.empty();
    }
  }

  private void mustLeadAlone(Term won) {
    terms.add(won);
    for (Term other : terms) {
      boolean differs = !other.candidate().equals(won.candidate());
      if (differs && leads(other, NOTICE) && leads(won, Duration.ZERO)) {
        throw ObservedRegistry.late(
            "8.1", other.candidate().id() + " and " + won.candidate().id() + " lead at once");
      }
    }
  }

  static boolean leads(Term term, Duration after) {
    try {
      return !term.leadership().awaitEnd(after);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while watching " + term, e);
    }
  }
}
