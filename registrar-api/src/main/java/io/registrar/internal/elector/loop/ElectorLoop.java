package io.registrar.internal.elector.loop;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryMove;
import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.elector.candidacy.Candidacy;
import io.registrar.internal.elector.candidacy.StepDownSignal;
import io.registrar.internal.elector.crash.CrashDetection;
import io.registrar.internal.elector.health.FileChecks;
import io.registrar.internal.elector.settings.ElectorSettings;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.internal.elector.term.CurrentTerm;
import io.registrar.internal.elector.term.EndReason;
import io.registrar.internal.elector.term.LeaseKeeper;
import io.registrar.internal.elector.term.NextStep;
import io.registrar.internal.elector.term.NextStep.Action;
import io.registrar.internal.elector.term.PauseDetector;
import io.registrar.internal.elector.term.PendingMove;
import io.registrar.internal.elector.term.Shutdown;
import io.registrar.internal.elector.term.Term;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallWatcher;
import io.registrar.internal.registrar.commit.Ending;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.StorageSource;
import io.registrar.record.Records;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.Succession;
import io.registrar.watch.Watch;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of a {@link LeaderElector}: it opens the storage, campaigns, recovers and leads, and
 * repeats until it is closed or a failure cannot be retried.
 */
final class ElectorLoop {
  private static final Logger LOG = LoggerFactory.getLogger(ElectorLoop.class);
  private static final long DIRECTORY_POLL_MILLIS = 200;

  final ElectorState state;
  final CurrentTerm term = new CurrentTerm();
  private final ElectorSettings options;
  private final LeaderListener listener;
  private final StepDownSignal stepDownSignal = new StepDownSignal();
  private final Candidacy candidacy;
  private final FileChecks files;
  private final Shutdown shutdown;
  private final Optional<CrashDetection> crashDetection;
  private final Thread thread = Daemons.unstarted("leader-elector", this::run);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CompletableFuture<LeaderEnd> ended = new CompletableFuture<>();
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
  private final PauseDetector pauseDetector = new PauseDetector(System.nanoTime());

  /** True once {@link #close} is called. An elector that only stands down still answers reads. */
  private volatile boolean closing;

  private volatile Runnable stopTimer = () -> {};

  // Confined to the elector's thread.
  private final Backoff backoff = new Backoff();
  private final StorageOpenings openings;

  /** What this master has just moved, until it takes the target over or loses the first round. */
  private Optional<Records> justMoved = Optional.empty();

  /** Whether standing by has been announced since the last term began, or since the start. */
  private boolean standsBy;

  private boolean warmedUp;

  ElectorLoop(StorageSource source, ElectorSettings options, LeaderListener listener) {
    this.state = new ElectorState(source, options);
    this.openings =
        new StorageOpenings(
            source, state.storage, state.standingCell, state.calls, stepDownSignal, options);
    this.files = state.monitor.files;
    this.options = options;
    this.listener = listener;
    this.shutdown = new Shutdown(options.registrar(), this::closeState);
    this.candidacy =
        new Candidacy(
            state.storage,
            state.candidates,
            state.monitor,
            state.repair,
            stepDownSignal,
            pauseDetector,
            options);
    this.crashDetection = options.crashDetection().map(state::detectCrashes);
  }

  ElectorLoop begin() {
    stopTimer = state.calls.watcher.every(CallWatcher.PERIOD, this::onTimer);
    state.monitor.start();
    thread.start();
    return this;
  }

  private void onTimer() {
    pauseDetector.woken(System.nanoTime());
    term.endIfBeyondLimit();
    state.lateRuns.overdue().ifPresent(any -> stepDownSignal.set());
  }

  /** Returns the registrar, or empty once the current term has been told to end. */
  Optional<Registrar> registrar() {
    return state.standing().phase() == Standing.Phase.LEADING
        ? term.running().map(Term::registrar)
        : Optional.empty();
  }

  boolean awaitsAddress() {
    return !options.address().isDone();
  }

  CompletableFuture<LeaderEnd> ended() {
    return ended;
  }

  RegistryMove.Moved move(StorageSource target, RegistryMove.Place place, Progress progress)
      throws StorageException, RegistrarException, InterruptedException {
    if (isCalledFromWithin()) {
      throw new IllegalStateException("a move waits for the listener; call it on another thread");
    }
    return term.move(state.storage, state.candidates.self(), target, place, progress);
  }

  Optional<Watch> holdLead() {
    Optional<Term> now = term.running();
    return stepDownSignal.isSet() || registrar().isEmpty()
        ? Optional.empty()
        : now.flatMap(Term::hold);
  }

  /** Leaves the election and waits for the current term to release its resources. */
  void standDown() {
    term.requireMayAwaitEnd();
    stepDownSignal.set();
    term.standDown();
    if (!isCalledFromWithin()) {
      term.awaitHolds(shutdown);
      shutdown.awaitStop(stopped, term::exists);
    }
  }

  /** As {@link #standDown}, and closes the storage. */
  void close() {
    term.requireMayAwaitEnd();
    closing = true;
    standDown();
    if (isCalledFromWithin()) {
      ended.thenRun(shutdown::closeHere);
    } else {
      shutdown.close();
    }
  }

  private void closeState() {
    try {
      state.close();
    } finally {
      stopTimer.run();
    }
  }

  /** Whether the loop waits for the calling thread, which therefore must not wait for it. */
  private boolean isCalledFromWithin() {
    return isOwnThread() || term.isCalledByListener();
  }

  boolean isOwnThread() {
    return Thread.currentThread() == thread;
  }

  private void run() {
    EndReason end = EndReason.CLOSED;
    try {
      end = loop();
      if (!closing && end.ending().leavesStorageReadable()) { // this master still answers reads
        state.candidates.keepWarm();
      }
    } catch (InterruptedException e) {
      LOG.debug("standing down", e);
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      end = EndReason.UNEXPLAINED; // the fallback if the next line runs out of memory
      end = EndReason.fault("in the elector", e);
      LOG.error("unexpected failure in the elector", e);
    } finally {
      try {
        end = state.lateRuns.overdue().orElse(end);
        state.standingCell.report(new StandingEvent.ElectorEnded(end.explanation(), end.cause()));
        crashDetection.ifPresent(CrashDetection::close); // safe now that no lease is held
        Reports.awaitWritten();
      } finally {
        // This comes first: a callback may exit the process, and a shutdown hook awaits this.
        stopped.countDown();
        ended.complete(end.end(AfterLostLead.EXIT));
      }
    }
  }

  private EndReason loop() throws InterruptedException {
    state.storage.listensAt(stepDownSignal.await(options.address()));
    while (true) {
      EndReason why = openings.isFirst() ? tryToLead().atFirstOpening() : tryToLead();
      if (stepDownSignal.isSet()) {
        return EndReason.CLOSED;
      }
      NextStep next = NextStep.after(why, options.afterLostLead(), files::look, state.isRemote());
      if (next.awaitsDirectory()) {
        awaitOwnDirectory(why);
      }
      if (next.action() == Action.END) {
        return why;
      }
      goOn(why, next.action());
    }
  }

  private void awaitOwnDirectory(EndReason why) throws InterruptedException {
    warning.warn("this master does not lead, and stays up for its records", why.explanation());
    state.standingCell.report(new StandingEvent.AttemptEnded(why.explanation()));
    state.candidates.keepWarm();
    announceStandby();
    while (NextStep.awaitsFiles(why, files.found())) {
      stepDownSignal.pause(DIRECTORY_POLL_MILLIS);
    }
  }

  private void goOn(EndReason why, Action action) throws InterruptedException {
    state.standingCell.report(new StandingEvent.AttemptEnded(why.explanation()));
    state.lateRuns.trouble().ifPresent(late -> warning.warn("a task is late", late));
    if (action == Action.FOLLOW_MOVE) {
      announceStandby();
      return;
    }
    warning.warn("this master does not lead, and stands by", why.explanation());
    long pause = backoff.nextMillis(why, state.storage.open());
    if (action == Action.REOPEN) {
      openings.discard();
    }
    // Follow the storage before pausing, so that listeners see the next leader's changes at once.
    state.candidates.keepWarm();
    announceStandby();
    stepDownSignal.pause(pause);
    if (why.reason() == LeaderEnd.Reason.RESIGNED && state.storage.election().isPresent()) {
      candidacy.yieldToOthers();
    }
  }

  /** Opens the storage, stands by, takes over, leads and ends the term. Returns why that ended. */
  private EndReason tryToLead() throws InterruptedException {
    OpenStorage storage;
    try {
      storage = openings.open();
    } catch (UnfitRegistryException e) {
      return RecoveryAttempt.refused(e, state.standing(), state.storage);
    } catch (StorageException | IllegalArgumentException e) {
      return EndReason.notOpened(e);
    }
    Optional<LeaseKeeper> lease = Optional.empty();
    try {
      lease = standBy(storage);
      return takeOver(storage, lease);
    } catch (UnfitRegistryException e) {
      return RecoveryAttempt.refused(e, state.standing(), state.storage);
    } catch (StorageException e) {
      return EndReason.notElected(e);
    } finally {
      lease.ifPresent(LeaseKeeper::resign); // in case no term came to own the lease
    }
  }

  /** Waits for the lease; empty if the storage has no election. */
  private Optional<LeaseKeeper> standBy(OpenStorage storage)
      throws StorageException, UnfitRegistryException, InterruptedException {
    if (storage.election().isEmpty()) {
      candidacy.awaitChance();
      return Optional.empty();
    }
    Election election = storage.election().get();
    election.succession().ifPresent(this::takePartIn);
    state.candidates.announce();
    Leadership won = offered(election, win(election));
    LeaseKeeper lease =
        new LeaseKeeper(
            won,
            within -> candidacy.campaignOnce(election, within).map(it -> offered(election, it)),
            options.patience(),
            pauseDetector);
    lease.startMonitoring();
    return Optional.of(lease);
  }

  private void takePartIn(Succession succession) {
    succession.refuseWhile(
        () ->
            state.neverLeads
                || !state.monitor.health().isInOrder()
                || state.storage.copy.awaitsConversion());
    term.offerTo(succession);
  }

  private Leadership offered(Election election, Leadership won) {
    crashDetection.ifPresent(detection -> detection.offer(election, won));
    return new WatchedLeadership(won, state.calls);
  }

  private Leadership win(Election election)
      throws StorageException, UnfitRegistryException, InterruptedException {
    if (justMoved.isPresent()) {
      Optional<Leadership> won = candidacy.campaignNow(election);
      if (won.isPresent()) {
        return won.get();
      }
      justMoved = Optional.empty();
    }
    state.candidates.keepWarm();
    state.standingCell.report(StandingEvent.Step.CANDIDACY_BEGUN);
    announceStandby();
    warmUp();
    return candidacy.campaign(election);
  }

  private EndReason takeOver(OpenStorage storage, Optional<LeaseKeeper> lease)
      throws UnfitRegistryException {
    Optional<Records> moved = justMoved;
    justMoved = Optional.empty();
    try (StandingCell.Reporter reporter = state.standingCell.reporter()) {
      LeadingRegistrar registrar =
          RecoveryAttempt.run(state.storage, state.repair, storage, moved, reporter);
      try {
        Term now =
            new Term(registrar, reporter, lease, () -> files.orStandby(options.afterLostLead()));
        if (storage.canFailUnnoticed()) {
          now.confirmWhileIdleIf(storage::mustBeReopened);
        }
        return lead(now);
      } catch (RuntimeException | Error e) {
        registrar.close();
        throw e;
      }
    }
  }

  private EndReason lead(Term now) {
    term.set(Optional.of(now));
    state.standingCell.report(StandingEvent.Step.TERM_BEGUN);
    now.startMonitoring();
    if (stepDownSignal.isSet()) { // standDown may have missed this term
      term.standDown();
    }
    if (now.isOver()) { // it was told to end before the standing knew of it
      state.standingCell.report(StandingEvent.Step.TERM_ENDING);
    }
    String name = state.candidates.name();
    Reports.add(() -> LOG.info("{} leads", name));
    warning.reset();
    standsBy = false;
    long begun = System.nanoTime();
    try {
      state.terms.begin();
      state.storage.changed();
      crashDetection.ifPresent(detection -> detection.publish(now.registrar()));
      EndReason why = now.serve(listener, state.lateRuns);
      state.terms.end(why.reason());
      state.standingCell.report(new StandingEvent.AttemptEnded(why.explanation()));
      backoff.led(System.nanoTime() - begun);
      if (why.ending() == Ending.MOVED_AND_FOLLOWS) {
        openings.follow(now.move().orElseThrow());
        justMoved = Optional.of(now.registrar().registry().records());
      }
      term.set(Optional.empty());
      return why;
    } finally {
      now.move().ifPresent(PendingMove::release);
    }
  }

  private void announceStandby() {
    if (!standsBy) {
      standsBy = true;
      LOG.info(
          "{} stands by{}", state.candidates.name(), state.neverLeads ? ", and never leads" : "");
      state.terms.standBy();
      state.calls.run(CallSite.LEADER_LISTENER, listener::standBy);
    }
  }

  private void warmUp() {
    if (!warmedUp && !state.neverLeads) {
      warmedUp = true;
      RegistrarWarmUp.begin(options.registrar(), listener, state.calls);
    }
  }
}
