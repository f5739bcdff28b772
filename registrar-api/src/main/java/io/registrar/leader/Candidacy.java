package io.registrar.leader;

import io.registrar.internal.DeduplicatedWarning;
import io.registrar.internal.calls.Place;
import io.registrar.internal.standing.Standing;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.internal.standing.Trouble;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Campaigns until this master is elected or stands down. An unreachable election is not fatal: a
 * standby waits for its storage to recover.
 */
final class Candidacy {
  private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);
  private static final Duration ROUND = Duration.ofSeconds(5);
  private static final Duration LONGEST_ROUND = Duration.ofSeconds(40);
  private static final Duration SLOW_ANSWER = Duration.ofSeconds(1);
  private static final long PAUSE_MILLIS = 500;

  /** How long to wait for a warm copy before campaigning without one. */
  private static final Duration COPY_WITHIN = Duration.ofSeconds(10);

  private static final long YIELDS_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long POLL_MILLIS = 100;
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(1);

  private final ElectorState state;
  private final StepDownSignal stepDownSignal;
  private final PauseDetector pauseDetector;
  private final Duration patience;
  private final Abstention abstention;
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
  private final DeduplicatedWarning fault = new DeduplicatedWarning(LOG);

  // A thread that keeps failing is started less and less often, or its stacks would flood the log.
  private Duration restartPause = RESTART_PAUSE;
  private Deadline failsAgain = Deadline.after(Duration.ZERO);
  private Deadline restartAllowed = Deadline.after(Duration.ZERO);

  Candidacy(
      ElectorState state,
      StepDownSignal stepDownSignal,
      PauseDetector pauseDetector,
      ElectorSettings settings) {
    this.state = state;
    this.stepDownSignal = stepDownSignal;
    this.pauseDetector = pauseDetector;
    this.patience = settings.patience();
    this.abstention = new Abstention(state, stepDownSignal);
    state.addedWarnings.add(abstention::warning);
  }

  /** After a handover, gives other masters time to take over. */
  void yieldToOthers() throws InterruptedException {
    long began = System.nanoTime();
    while (!anotherLeads() && System.nanoTime() - began < YIELDS_NANOS) {
      stepDownSignal.pause(POLL_MILLIS);
    }
  }

  private boolean wouldRefuse() {
    return state.standing().yields();
  }

  private boolean anotherLeads() {
    try {
      return state.leader().isPresent();
    } catch (UnavailableException e) {
      LOG.debug("cannot determine whether another master leads", e);
      return false;
    } catch (RuntimeException e) { // the answer only chooses how long to wait
      fault.warn("cannot determine whether another master leads", e);
      return false;
    }
  }

  /**
   * Blocks until the lease is won.
   *
   * @throws InterruptedException if the elector stands down
   * @throws StorageException if the election is refused, or its storage must be reopened
   * @throws UnfitRegistryException if the registry has moved to another storage meanwhile
   */
  Leadership campaign(Election election)
      throws StorageException, UnfitRegistryException, InterruptedException {
    if (!state.neverLeads()
        && !stepDownSignal.interruptibly(() -> state.copy().await(COPY_WITHIN))) {
      LOG.info("this master stands for election without a copy of the records");
    }
    HoldBack holdBack =
        new HoldBack(election, this::wouldRefuse, pauseDetector, patience, System.nanoTime());
    if (wouldRefuse() && anotherLeads()) {
      holdBack.anotherLeads(System.nanoTime());
    }
    Duration round = ROUND;
    while (true) {
      awaitTurn(holdBack);
      try {
        Optional<Leadership> won = campaignFor(round, election);
        warning.ended("the election can be reached again");
        state.standing.report(StandingEvent.Step.ELECTION_ANSWERED);
        if (won.isPresent()) {
          LOG.info("{} was elected", name());
          return won.get();
        }
        Deadline promptly = Deadline.after(SLOW_ANSWER);
        if (stepDownSignal.interruptibly(this::anotherLeads)) {
          holdBack.anotherLeads(System.nanoTime());
          // If the election is slow, the reported leader's campaign may be timing out too.
          round = promptly.hasPassed() ? longer(round) : ROUND;
        } else {
          round = longer(round);
        }
      } catch (UnavailableException e) {
        if (!stepDownSignal.isSet()) { // otherwise the step-down interrupt caused this
          String why = String.valueOf(e.getMessage());
          warning.warn("the election cannot be reached; trying again", why);
          state.standing.report(new StandingEvent.ElectionNotReached(why));
        }
        round = ROUND;
        stepDownSignal.pause(PAUSE_MILLIS);
      }
    }
  }

  /** Waits while this master stays out, or a takeover would only fence the others and fail. */
  void awaitChance() throws StorageException, UnfitRegistryException, InterruptedException {
    while (true) {
      Standing now = restartThreads();
      if (state.neverLeads() || now.staysOut()) {
        abstention.sitOut();
      } else if (now.mayCampaign() || state.repair().isAsked()) {
        return;
      } else {
        state.copy().refresh(Duration.ZERO);
        stepDownSignal.pause(POLL_MILLIS);
      }
    }
  }

  private void awaitTurn(HoldBack holdBack)
      throws StorageException, UnfitRegistryException, InterruptedException {
    awaitChance();
    while (holdBack.applies(System.nanoTime())) {
      if (anotherLeads()) {
        holdBack.anotherLeads(System.nanoTime());
      }
      stepDownSignal.pause(POLL_MILLIS);
      awaitChance();
    }
  }

  /**
   * Restarts any standby thread that has ended, and returns the standing from before that.
   *
   * @throws UnfitRegistryException if the registry is known to have moved; it names the target
   */
  private Standing restartThreads() throws UnfitRegistryException {
    Standing now = state.standing();
    if (now.move().isPresent()) {
      throw now.move().get();
    }
    if (now.has(Trouble.Kind.THREAD_ENDED) && restartAllowed.hasPassed()) {
      restartPause = failsAgain.hasPassed() ? RESTART_PAUSE : longer(restartPause);
      restartAllowed = Deadline.after(restartPause);
      failsAgain = Deadline.after(restartPause.plus(LONGEST_ROUND));
      state.keepWarm();
    }
    return now;
  }

  /**
   * Doubles a duration, up to a limit. A round that left nobody leading is doubled, because its
   * timeout may have cancelled an attempt that only needed more time, as on slow disks.
   */
  private static Duration longer(Duration round) {
    Duration twice = round.multipliedBy(2);
    return twice.compareTo(LONGEST_ROUND) < 0 ? twice : LONGEST_ROUND;
  }

  private Optional<Leadership> campaignFor(Duration round, Election election)
      throws StorageException, InterruptedException {
    return stepDownSignal.interruptibly(() -> campaignOnce(election, round));
  }

  /** A third party's election may throw anything, and may well work at the next attempt. */
  Optional<Leadership> campaignOnce(Election election, Duration round) throws StorageException {
    try {
      return state.calls.make(Place.ELECTION, round, () -> election.campaign(state.self(), round));
    } catch (RuntimeException e) {
      fault.warn("the election has failed unexpectedly", e);
      throw new UnavailableException("the election has thrown " + e, e);
    }
  }

  /** Campaigns for one round at once. After a move there is no leader or copy to wait for. */
  Optional<Leadership> campaignNow(Election election)
      throws StorageException, InterruptedException {
    try {
      return state.standing().staysOut() ? Optional.empty() : campaignFor(ROUND, election);
    } catch (UnavailableException e) {
      LOG.warn("the election on the move's target is unreachable: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** This master's address, or its id if it has none. */
  String name() {
    String address = state.self().address();
    return address.isEmpty() ? state.self().id() : address;
  }
}
