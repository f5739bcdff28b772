package io.registrar.internal.elector.candidacy;

import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.elector.candidacy.HoldBackLog.Reason;
import io.registrar.internal.elector.follow.LocalCopy;
import io.registrar.internal.elector.health.FileChecks;
import io.registrar.internal.elector.health.HealthMonitor;
import io.registrar.internal.elector.settings.ElectorSettings;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.elector.storage.Candidates;
import io.registrar.internal.elector.storage.CurrentStorage;
import io.registrar.internal.elector.term.LateRuns;
import io.registrar.internal.elector.term.PauseDetector;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.leader.ElectorBuilder;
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
 *
 * <p>These are all the reasons why a standby does not campaign. They are checked between rounds, so
 * none but the last ends a round that is under way. {@link HoldBackLog} logs the first five, and
 * "When a standby holds back" in {@code docs/elector.md} has those that users meet.
 *
 * <ol>
 *   <li><b>It never leads.</b> The embedder decides that with {@link ElectorBuilder#neverLead}, for
 *       the elector's whole life.
 *   <li><b>A task's run has outlasted its term</b> ({@link Standing#staysOut}). {@link LateRuns}
 *       decides. It ends when the run returns; if that takes too long, the elector ends.
 *   <li><b>It would fence the others and then fail</b> ({@link Standing#mayCampaign} is false): it
 *       cannot read a record and is set to await a repair, or cannot write a witness that has
 *       worked before. {@link Standing} decides, from what the standby's checks report. It ends
 *       when the records are read, or the witness is written. It does not apply while a repair is
 *       asked for, which needs the lease, or in an outage, because only a campaign finds out that
 *       the storage must be reopened. It applies without those exceptions while {@link FileChecks}
 *       finds another directory at the path of its storage.
 *   <li><b>Its takeover would probably fail</b> ({@link Standing#yields}): a call is blocked, a
 *       file is deleted, the work directory is another, the registry is refused or the witness is
 *       unwritable. {@link HoldBack} decides, once this candidacy has seen another master lead. It
 *       ends with the trouble, or 5 s after a leader was last seen; the master then leads, or
 *       reports why it cannot.
 *   <li><b>The leader may regain its lease</b>: this machine is so busy that a leader would try for
 *       a second or more, and the election is a {@code Succession} that knows of no resignation.
 *       {@link HoldBack} decides. It ends after half to all of that time, counted from when a
 *       leader was last seen, or else from the candidacy's start.
 *   <li><b>It has no copy of the records.</b> {@link #campaign} first waits briefly for the first
 *       check of the storage, and then at most 10 s for a copy.
 *   <li><b>It has just resigned.</b> {@link #yieldToOthers} waits until another leads, for ten
 *       seconds at most.
 *   <li><b>It pauses.</b> {@code ElectorLoop} waits for its {@code Backoff} after a term or a
 *       failed attempt, unless it follows a move. {@link #campaign} waits half a second after the
 *       election was unreachable.
 *   <li><b>It has not got that far.</b> {@code ElectorLoop} first needs this master's address, an
 *       open storage, and the return of the listener's {@code standBy}.
 *   <li><b>The registry has moved away</b> ({@link Standing#move}). {@link #awaitChance} then ends
 *       the candidacy with the refusal that names the target.
 *   <li><b>The elector stands down</b> ({@link StepDownSignal}), which is final.
 *   <li><b>Its migrations do not fit the records</b> ({@link Standing#isOutdated}).
 *   <li><b>It would convert the records</b>, which shuts older versions out. {@link #yieldToOlder}
 *       waits until, for 15 seconds, the election has been vacant and no commit has been seen. So
 *       does a master with migrations that has no copy to tell by.
 * </ol>
 *
 * <p>So {@code staysOut} is a ban without exceptions, a false {@code mayCampaign} is a ban that an
 * outage or a repair lifts, and {@code yields} only gives the others a head start. With a {@link
 * Trouble} that is not listed here, a standby campaigns, and either leads or says why it cannot.
 *
 * <p>Reasons 4 to 7 need an election. The first round after this master's own move ({@link
 * #campaignNow}) skips reasons 3 to 6. Within a round, an election may hold a candidate back for
 * reasons of its own, as SQL's {@code TakeoverCheck} does.
 */
public final class Candidacy {
  private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);
  private static final Duration ROUND = Duration.ofSeconds(5);
  private static final Duration LONGEST_ROUND = Duration.ofSeconds(40);
  private static final Duration SLOW_ANSWER = Duration.ofSeconds(1);
  private static final long PAUSE_MILLIS = 500;

  /** How long to wait for a warm copy before campaigning without one. */
  private static final Duration COPY_WITHIN = Duration.ofSeconds(10);

  private static final long YIELDS_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** A master that has handed over stands again after its backoff and its yield, 12 s at most. */
  private static final Duration OLDER_GO_FIRST = Duration.ofSeconds(15);

  private static final long NO_COPY = -1;
  private static final long POLL_MILLIS = 100;
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(1);

  private final LocalCopy copy;
  private final Candidates candidates;
  private final HealthMonitor monitor;
  private final PendingRepair repair;
  private final boolean neverLeads;
  private final StepDownSignal stepDownSignal;
  private final PauseDetector pauseDetector;
  private final Duration patience;
  private final Abstention abstention;
  private final HoldBackLog holdBackLog = new HoldBackLog();
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
  private final DeduplicatedWarning fault = new DeduplicatedWarning(LOG);

  /**
   * The least time from the last restart to the next. A thread that keeps failing is started less
   * and less often, or its stacks would flood the log.
   */
  private Duration restartPause = RESTART_PAUSE;

  /** A restart before this moment doubles the pause; a later one resets it. */
  private Deadline failsAgain = Deadline.after(Duration.ZERO);

  /** No thread is restarted before this moment. */
  private Deadline restartAllowed = Deadline.after(Duration.ZERO);

  public Candidacy(
      CurrentStorage storage,
      Candidates candidates,
      HealthMonitor monitor,
      PendingRepair repair,
      StepDownSignal stepDownSignal,
      PauseDetector pauseDetector,
      ElectorSettings settings) {
    this.copy = storage.copy;
    this.candidates = candidates;
    this.monitor = monitor;
    this.repair = repair;
    this.neverLeads = settings.neverLeads();
    this.stepDownSignal = stepDownSignal;
    this.pauseDetector = pauseDetector;
    this.patience = settings.patience();
    this.abstention = new Abstention(storage, candidates, stepDownSignal, settings);
    monitor.addedWarnings.add(abstention::warning);
  }

  /** After a handover, gives other masters time to take over (reason 7). */
  public void yieldToOthers() throws InterruptedException {
    long began = System.nanoTime();
    while (!anotherLeads() && System.nanoTime() - began < YIELDS_NANOS) {
      stepDownSignal.pause(POLL_MILLIS);
    }
  }

  private boolean wouldRefuse() {
    return monitor.standing().yields();
  }

  private boolean anotherLeads() {
    try {
      return candidates.leader().isPresent();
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
  public Leadership campaign(Election election)
      throws StorageException, UnfitRegistryException, InterruptedException {
    if (!neverLeads && !stepDownSignal.interruptibly(() -> copy.await(COPY_WITHIN))) {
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
      yieldToOlder(election);
      try {
        Optional<Leadership> won = campaignFor(round, election);
        if (won.isPresent()) {
          warning.reset(); // nothing may wait for the logger now
        }
        warning.ended("the election can be reached again");
        monitor.report(StandingEvent.Step.ELECTION_ANSWERED);
        if (won.isPresent()) {
          String name = candidates.name();
          Reports.add(() -> LOG.info("{} was elected", name));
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
          monitor.report(new StandingEvent.ElectionNotReached(why));
        }
        round = ROUND;
        stepDownSignal.pause(PAUSE_MILLIS);
      }
    }
  }

  /** Waits while reason 1, 2 or 3 applies, and throws for reasons 10 and 11. */
  public void awaitChance() throws StorageException, UnfitRegistryException, InterruptedException {
    while (true) {
      Standing now = restartThreads();
      if (neverLeads || now.staysOut()) {
        holdBackLog.holdsBack(neverLeads ? Reason.NEVER_LEADS : Reason.LATE_RUN, now);
        abstention.sitOut();
      } else if (now.isOutdated()) {
        holdBackLog.holdsBack(Reason.OUTDATED, now);
        abstention.sitOut();
      } else if (!monitor.files.ofStorage() && (now.mayCampaign() || repair.isAsked())) {
        return;
      } else {
        if (now.phase() == Standing.Phase.STANDING_BY) {
          holdBackLog.holdsBack(Reason.WOULD_FAIL, now);
        }
        copy.refresh(Duration.ZERO);
        stepDownSignal.pause(POLL_MILLIS);
      }
    }
  }

  private void awaitTurn(HoldBack holdBack)
      throws StorageException, UnfitRegistryException, InterruptedException {
    awaitChance();
    Optional<Reason> reason = holdBack.reason(System.nanoTime()); // reasons 4 and 5
    while (reason.isPresent()) {
      holdBackLog.holdsBack(reason.get(), monitor.standing());
      if (anotherLeads()) {
        holdBack.anotherLeads(System.nanoTime());
      }
      stepDownSignal.pause(POLL_MILLIS);
      awaitChance();
      reason = holdBack.reason(System.nanoTime());
    }
    holdBackLog.campaigns();
  }

  /** Reason 13. An outage does not count, because no older master can take over during one. */
  private void yieldToOlder(Election election)
      throws StorageException, UnfitRegistryException, InterruptedException {
    Deadline end = Deadline.after(OLDER_GO_FIRST);
    long seen = version();
    while (copy.awaitsConversion() && !end.hasPassed()) {
      holdBackLog.holdsBack(
          seen == NO_COPY ? Reason.MIGHT_CONVERT : Reason.WOULD_CONVERT, monitor.standing());
      copy.refresh(Duration.ZERO);
      stepDownSignal.pause(PAUSE_MILLIS);
      awaitChance(); // may take long, so it comes before the look at the election
      boolean vacant = stepDownSignal.interruptibly(() -> isVacant(election));
      // A short term can fall between two looks at the election, but it leaves a commit.
      long version = version();
      if (!vacant || version != seen) {
        end = Deadline.after(OLDER_GO_FIRST);
        seen = version;
      }
    }
  }

  private long version() {
    return copy.last().map(it -> it.stored().version()).orElse(NO_COPY);
  }

  private boolean isVacant(Election election) throws StorageException {
    election.failIfReopeningIsDue();
    try {
      return candidates.leaderOf(election).isEmpty() && candidates.couldElect();
    } catch (UnavailableException e) {
      LOG.debug("cannot determine whether another master leads", e);
      return false;
    }
  }

  /**
   * Restarts any standby thread that has ended, and returns the standing from before that.
   *
   * @throws UnfitRegistryException if the registry is known to have moved; it names the target
   */
  private Standing restartThreads() throws UnfitRegistryException {
    Standing now = monitor.standing();
    if (now.move().isPresent()) {
      throw now.move().get();
    }
    if (now.has(Trouble.Kind.THREAD_ENDED) && restartAllowed.hasPassed()) {
      restartPause = failsAgain.hasPassed() ? RESTART_PAUSE : longer(restartPause);
      restartAllowed = Deadline.after(restartPause);
      failsAgain = Deadline.after(restartPause.plus(LONGEST_ROUND));
      candidates.keepWarm();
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
  public Optional<Leadership> campaignOnce(Election election, Duration round)
      throws StorageException {
    try {
      return candidates.campaign(election, round);
    } catch (RuntimeException e) {
      fault.warn("the election has failed unexpectedly", e);
      throw new UnavailableException("the election has thrown " + e, e);
    }
  }

  /** Campaigns for one round at once. After a move there is no leader or copy to wait for. */
  public Optional<Leadership> campaignNow(Election election)
      throws StorageException, InterruptedException {
    try {
      return monitor.standing().staysOut() ? Optional.empty() : campaignFor(ROUND, election);
    } catch (UnavailableException e) {
      LOG.warn("the election on the move's target is unreachable: {}", e.getMessage());
      return Optional.empty();
    }
  }
}
