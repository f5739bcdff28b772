package io.registrar.tck.network;

import static io.registrar.tck.network.ObservedElection.LEASE;
import static io.registrar.tck.network.ObservedElection.NOTICE;

import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.history.ObservedRegistry;
import io.registrar.tck.network.ObservedElection.Term;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The script of campaigns, renewals and resignations. A leader may lose its lease at any time; but
 * two never lead at once, the election names the one that does, and no lease stays for ever.
 */
final class ElectionScript implements TrialScript {
  private static final Candidate FAR = new Candidate("far", "http://127.0.0.1:1");
  private static final Candidate RIVAL = new Candidate("rival", "http://127.0.0.1:2");
  private static final Candidate LAST = new Candidate("last", "http://127.0.0.1:3");
  private static final Candidate EARLIER = new Candidate("earlier", "http://127.0.0.1:4");

  /** A usual lease, and the time that an engine may take to notice its end. */
  private static final Duration EXPIRY = Duration.ofSeconds(16);

  private final Stage stage;
  private final Combination combination;
  private final Storage far;
  private final Storage near;
  private final ObservedElection election;

  /** The term that is renewed or resigned. */
  private volatile @Nullable Term own;

  ElectionScript(Stage stage, Combination combination) {
    this.stage = stage;
    this.combination = combination;
    this.far = stage.far();
    this.near = stage.near();
    this.election = new ObservedElection(stage.registry);
  }

  @Override
  public boolean prepare() throws Exception {
    if (combination.restartsTheEngine()) {
      // The storage now relies on whatever it loads into the engine for an election.
      election.resign(election.mustWin(far, FAR));
    } else if (combination.state() == StartState.RESIGNED) {
      election.resign(election.mustWin(near, EARLIER));
      // The EXPIRED state reuses this state's exchange count, so make the same query as it does.
      election.namesNobody(far);
    } else if (combination.state() == StartState.EXPIRED && !letALeaseRunOut()) {
      return false;
    }
    if (combination.call() == SpiCall.CAMPAIGN_IN_VAIN) {
      election.mustWin(near, RIVAL);
    } else if (combination.call() != SpiCall.CAMPAIGN) {
      own = election.mustWin(far, FAR);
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
        Leadership leadership = Objects.requireNonNull(own).leadership();
        boolean ended = false;
        while (!ended && !stage.proxy.injector.isReached() && !end.hasPassed()) {
          ended = leadership.awaitEnd(Duration.ofMillis(20));
        }
        leadership.awaitEnd(NOTICE);
      }
      case RESIGN -> election.resign(Objects.requireNonNull(own));
      default -> election.campaign(far, FAR, timeout());
    }
  }

  @Override
  public void interfere() {
    switch (combination.interference()) {
      case NOTHING, ENGINE_RESTARTS -> {}
      case VISIT, THEN_VISIT -> stage.visit();
      case CLOSED -> stage.registry.close(far);
      case THEN_GOES_ON -> election.campaign(far, FAR, untilALeaseEnds());
      default -> election.campaign(near, RIVAL, untilALeaseEnds());
    }
  }

  /** A candidate waits for a whole lease only if the fault can make one run out. */
  private Duration untilALeaseEnds() {
    Fate fault = combination.fault();
    boolean lasts = fault.cutsOff() || fault.effect == Fate.Effect.WAITS;
    return switch (combination.call()) {
      case CAMPAIGN_IN_VAIN -> SHORT_TIMEOUT;
      case RESIGN -> LEASE;
      // Nobody leads, so the rival wins at once. The usual state lets a paused winner expire.
      case CAMPAIGN -> lasts && !combination.state().followsALeader() ? LEASE : SHORT_TIMEOUT;
      default -> lasts ? LEASE : SHORT_TIMEOUT;
    };
  }

  @Override
  public Duration longestPause() {
    return combination.interference() == Interference.RIVAL_ACQUIRES ? untilALeaseEnds() : NOTICE;
  }

  @Override
  public void verify() throws Exception {
    if (combination.restartsTheEngine() && combination.call() == SpiCall.RENEWAL) {
      mustRenewAgain(Objects.requireNonNull(own));
    }
    // This campaign wins at once if a delayed request wrongly ended the current leader's lease.
    election.campaign(near, LAST, NOTICE);
    for (Term term : election.terms()) {
      election.mustBeNamed(term, near);
    }
    for (Term term : election.terms()) {
      // The cut-off leader's resignation would only wait for its timeout.
      if (!term.candidate().equals(EARLIER)) {
        election.resign(term);
      }
    }
    // The far storage stays open: it must not hold on to a lease that its caller does not have.
    election.mustWin(near, LAST).leadership().resign();
    if (combination.restartsTheEngine()) {
      election.mustWin(far, FAR).leadership().resign();
    }
  }

  /** Answers whether the lease ran out; a lock that lasts as long as its process does not. */
  private boolean letALeaseRunOut() throws Exception {
    CutOffLeader earlier = stage.openCutOffLeader();
    Term term = election.mustWin(earlier.storage(), EARLIER);
    earlier.proxy().partition();
    // Some candidates count a lease from when they first see it, so both are asked all along.
    for (Deadline end = Deadline.after(EXPIRY); !end.hasPassed(); ) {
      boolean farKnows = election.namesNobody(far);
      boolean nearKnows = election.namesNobody(near);
      if (farKnows && nearKnows && !ObservedElection.leads(term, NOTICE)) {
        return true;
      }
      LockSupport.parkNanos(NOTICE.toNanos());
    }
    earlier.close();
    return false;
  }

  /** A leader may lose its lease to the restart, or to a stalled machine, but not every time. */
  private void mustRenewAgain(Term first) throws StorageException {
    Term term = first;
    for (int lost = 0; !ObservedElection.leads(term, LEASE); lost++) {
      if (lost == 2) {
        throw ObservedRegistry.late("8.2, 7.3", "since the restart, no leader keeps its lease");
      }
      election.resign(term);
      term = election.mustWin(far, FAR);
    }
  }
}
