package io.registrar.tck.network;

import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.history.ObservedRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The script of campaigns, renewals and resignations. A leader may lose its lease at any time; but
 * two never lead at once, the election names the one that does, and no lease stays for ever.
 */
final class ElectionScript implements TrialScript {
  private static final Candidate FAR = new Candidate("far", "http://127.0.0.1:1");
  private static final Candidate RIVAL = new Candidate("rival", "http://127.0.0.1:2");
  private static final Candidate LAST = new Candidate("last", "http://127.0.0.1:3");

  /** Longer than the usual lease of ten seconds. */
  private static final Duration LEASE = SHORT_TIMEOUT.multipliedBy(13);

  /** How long a leader may take to notice that its lease has run out. */
  private static final Duration NOTICE = SHORT_TIMEOUT.dividedBy(4);

  private record Term(Candidate candidate, Leadership leadership) {}

  private final ObservedRegistry registry;
  private final Combination combination;
  private final Storage far;
  private final Storage near;
  private final FaultInjector injector;
  private final List<Term> terms = new CopyOnWriteArrayList<>();

  ElectionScript(
      ObservedRegistry registry,
      Combination combination,
      Storage far,
      Storage near,
      FaultInjector injector) {
    this.registry = registry;
    this.combination = combination;
    this.far = far;
    this.near = near;
    this.injector = injector;
  }

  @Override
  public boolean prepare() {
    if (combination.call() == SpiCall.CAMPAIGN_IN_VAIN) {
      mustWin(near, RIVAL);
    } else if (combination.call() != SpiCall.CAMPAIGN) {
      mustWin(far, FAR);
    }
    return true;
  }

  @Override
  public Duration timeout() {
    boolean brief = combination.fault().cutsOff() || combination.call() == SpiCall.CAMPAIGN_IN_VAIN;
    return brief ? SHORT_TIMEOUT : longestPause().plus(SHORT_TIMEOUT.multipliedBy(4));
  }

  @Override
  public void call() throws Exception {
    switch (combination.call()) {
      case RENEWAL -> {
        // The storage makes this call when it chooses; one that holds a lock never does.
        Deadline end = Deadline.after(Duration.ofSeconds(6));
        Leadership leadership = terms.get(0).leadership();
        boolean ended = false;
        while (!ended && !injector.isReached() && !end.hasPassed()) {
          ended = leadership.awaitEnd(Duration.ofMillis(20));
        }
        leadership.awaitEnd(NOTICE);
      }
      case RESIGN -> resign(terms.get(0));
      default -> campaign(far, FAR, timeout());
    }
  }

  @Override
  public void interfere() {
    switch (combination.interference()) {
      case NOTHING -> {}
      case CLOSED -> registry.close(far);
      case THEN_GOES_ON -> campaign(far, FAR, untilALeaseEnds());
      default -> campaign(near, RIVAL, untilALeaseEnds());
    }
  }

  /** A candidate waits for a whole lease only if the fault can make one run out. */
  private Duration untilALeaseEnds() {
    Fate fault = combination.fault();
    boolean lasts = fault.cutsOff() || fault.effect == Fate.Effect.WAITS;
    return switch (combination.call()) {
      case CAMPAIGN_IN_VAIN -> SHORT_TIMEOUT;
      case RESIGN -> LEASE;
      default -> lasts ? LEASE : SHORT_TIMEOUT;
    };
  }

  @Override
  public Duration longestPause() {
    return combination.interference() == Interference.RIVAL_ACQUIRES ? untilALeaseEnds() : NOTICE;
  }

  @Override
  public void verify() throws Exception {
    // It wins at once if a late request has ended the lease of one who still leads.
    campaign(near, LAST, NOTICE);
    for (Term term : terms) {
      mustBeNamed(term);
    }
    for (Term term : terms) {
      resign(term);
    }
    // The far storage stays open: it must not hold on to a lease that its caller does not have.
    mustWin(near, LAST).leadership().resign();
  }

  private void mustBeNamed(Term term) {
    if (!leads(term, Duration.ZERO)) {
      return;
    }
    try {
      Optional<Candidate> named = near.election().leader(LONG_TIMEOUT);
      if (!named.equals(Optional.of(term.candidate())) && leads(term, NOTICE)) {
        throw ObservedRegistry.late(
            "8.1, 8.3", term.candidate().id() + " leads, and the leader is told as " + named);
      }
    } catch (StorageException e) {
      registry.mustBeAllowed("leader", near, e);
    }
  }

  private void resign(Term term) throws StorageException {
    ObservedRegistry.timed(
        "resign",
        Duration.ofSeconds(5),
        () -> {
          term.leadership().resign();
          return term;
        });
    if (leads(term, Duration.ZERO)) {
      throw ObservedRegistry.broken("8.3", term.candidate().id() + " has resigned, and leads on");
    }
  }

  private Term mustWin(Storage storage, Candidate candidate) {
    Duration time = LEASE.multipliedBy(2);
    return ObservedRegistry.patiently(
        "8.2", "a campaign while nobody leads", time, () -> campaign(storage, candidate, time));
  }

  private Optional<Term> campaign(Storage storage, Candidate candidate, Duration timeout) {
    try {
      Optional<Term> won =
          ObservedRegistry.timed(
                  "campaign", timeout, () -> storage.election().campaign(candidate, timeout))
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

  private static boolean leads(Term term, Duration after) {
    try {
      return !term.leadership().awaitEnd(after);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while watching " + term, e);
    }
  }
}
