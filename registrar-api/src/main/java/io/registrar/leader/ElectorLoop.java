package io.registrar.leader;

import io.registrar.Progress;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryMove;
import io.registrar.internal.Daemons;
import io.registrar.internal.DeduplicatedWarning;
import io.registrar.internal.Succession;
import io.registrar.internal.follow.Follower;
import io.registrar.internal.recovery.KnownRecords;
import io.registrar.internal.recovery.Setup;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.leader.LeaderHealth.State;
import io.registrar.record.Records;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of a {@link LeaderElector}: it opens the storage, campaigns, recovers and leads, and
 * repeats until it is closed or a failure cannot be retried.
 */
final class ElectorLoop {
  private static final Logger LOG = LoggerFactory.getLogger(ElectorLoop.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

  private final ElectorSettings options;
  private final LeaderListener listener;
  private final ElectorState state;
  private final StepDownSignal stepDownSignal = new StepDownSignal();
  private final Candidacy candidacy;
  private final StandbyHealth standbyHealth;
  private final Thread thread = Daemons.unstarted("leader-elector", this::run);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CompletableFuture<LeaderEnd> ended = new CompletableFuture<>();
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
  private final PauseDetector pauseDetector = new PauseDetector(System.nanoTime());
  private volatile Optional<Term> term = Optional.empty();

  // Confined to the elector's thread.
  private final Backoff backoff = new Backoff();
  private StorageSource source;
  private Optional<Records> justMoved = Optional.empty();
  private boolean standsBy;
  private boolean warmedUp;

  ElectorLoop(
      StorageSource source, ElectorSettings options, LeaderListener listener, ElectorState state) {
    this.source = source;
    this.options = options;
    this.listener = listener;
    this.state = state;
    this.candidacy = new Candidacy(state, stepDownSignal, pauseDetector, options);
    this.standbyHealth =
        new StandbyHealth(
            state, List.of(this::missingAddress, warning::latest, candidacy::trouble));
  }

  void begin() {
    pauseDetector.measureUntil(stopped);
    thread.start();
  }

  LeaderHealth health() {
    LeaderEnd end = ended.getNow(null);
    if (end != null) {
      return new LeaderHealth(State.ENDED, end.explanation());
    }
    return term.map(
            now ->
                now.isOver()
                    ? new LeaderHealth(State.STANDING_BY, "its term is ending")
                    : new LeaderHealth(State.LEADING, now.callbacks.trouble()))
        .orElseGet(() -> new LeaderHealth(State.STANDING_BY, standbyHealth.trouble()));
  }

  /** Why listeners get no changes; empty if they do. */
  String whyStale() {
    if (ended.isDone()) {
      return health().explanation();
    }
    return registrar().isPresent() ? "" : standbyHealth.staleness();
  }

  private String missingAddress() {
    return options.address().isDone() ? "" : "it waits for its address before it opens the storage";
  }

  /** The registrar, until the current term is told to end. */
  Optional<Registrar> registrar() {
    return term.filter(now -> !now.isOver()).map(Term::registrar);
  }

  CompletableFuture<LeaderEnd> ended() {
    return ended;
  }

  RegistryMove.Moved move(StorageSource target, RegistryMove.Place place, Progress progress)
      throws StorageException, RegistrarException, InterruptedException {
    if (isCalledFromWithin()) {
      throw new IllegalStateException("a move waits for the listener; call it on another thread");
    }
    Term now =
        term.filter(current -> !current.isOver())
            .orElseThrow(() -> new UnavailableException("this master does not lead"));
    now.callbacks.requireOutside("a move");
    OpenStorage opened =
        OpenStorage.openTarget(target, state.placement().options().movedTo(place.backend()));
    return new PendingMove(target, opened).run(now, state.self(), opened.moveHere(place, progress));
  }

  void handOver(TermEnd how) {
    term.filter(Term::canBeHandedOver).ifPresent(now -> now.end(how));
  }

  /**
   * Leaves the election and waits for the current term to release its resources. Without a term the
   * wait is bounded, because opening or recovering a storage may hang.
   */
  void standDown() {
    stepDownSignal.set();
    term.ifPresent(now -> now.end(TermEnd.CLOSED));
    boolean over = isCalledFromWithin();
    while (!over) {
      over = Uninterruptibly.await(Deadline.after(STOP_TIMEOUT), stopped::await) || term.isEmpty();
    }
  }

  /** Whether the loop waits for the calling thread, which therefore must not wait for it. */
  boolean isCalledFromWithin() {
    return Thread.currentThread() == thread || term.filter(Term::isCalledByMaster).isPresent();
  }

  private void run() {
    TermEnd end = TermEnd.CLOSED;
    try {
      end = loop();
    } catch (InterruptedException e) {
      LOG.debug("standing down", e);
    } catch (RuntimeException | Error e) {
      end = TermEnd.UNEXPLAINED;
      end = TermEnd.fault("in the elector", e);
      LOG.error("unexpected failure in the elector", e);
    } finally {
      stopped.countDown(); // first: a callback may exit the process, whose shutdown awaits this
      ended.complete(end.end(AfterLostLead.EXIT));
    }
  }

  private TermEnd loop() throws InterruptedException {
    state.listensAt(stepDownSignal.await(options.address()));
    while (true) {
      TermEnd why = tryToLead();
      if (stepDownSignal.isSet()) {
        return TermEnd.CLOSED;
      }
      if (!why.standsByAgain(options.afterLostLead())) {
        return why;
      }
      if (why.remedy() == TermEnd.Remedy.FOLLOW_MOVE) {
        standBy();
        continue;
      }
      warning.warn("this master does not lead, and stands by", why.explanation());
      if (why.remedy() == TermEnd.Remedy.OPEN_AGAIN) {
        state.closeStorage();
      }
      // Before the pause, so that listeners see the next leader's changes at once.
      state.storage().filter(open -> open.election().isPresent()).ifPresent(open -> keepWarm());
      standBy();
      stepDownSignal.pause(backoff.nextMillis());
      if (why.reason() == LeaderEnd.Reason.RESIGNED) {
        candidacy.yieldToOthers();
      }
    }
  }

  /** Makes one attempt to lead, and returns why it ended. */
  private TermEnd tryToLead() throws InterruptedException {
    OpenStorage storage;
    try {
      storage = openStorage();
    } catch (UnfitRegistryException e) {
      return refused(e);
    } catch (StorageException | IllegalArgumentException e) {
      return TermEnd.notOpened(e);
    }
    Optional<ElectionLease> lease = Optional.empty();
    try {
      lease = awaitLease(storage);
      state
          .repair()
          .perform(
              () ->
                  Takeover.of(storage.storage(), setup().forRepair(), KnownRecords.NONE, why -> {})
                      .registrar());
      Takeover taken = recover(storage);
      try {
        return lead(taken, lease);
      } catch (RuntimeException | Error e) {
        taken.registrar().close();
        throw e;
      }
    } catch (UnfitRegistryException e) {
      return refused(e);
    } catch (RecoveryException e) {
      return notRecovered(e);
    } catch (StorageException e) {
      return TermEnd.notElected(e);
    } finally {
      lease.ifPresent(ElectionLease::resign); // whatever failed before a term could own it
    }
  }

  private OpenStorage openStorage()
      throws StorageException, UnfitRegistryException, InterruptedException {
    Optional<OpenStorage> open = state.storage();
    if (open.isPresent()) {
      return open.get();
    }
    OpenStorage opened =
        stepDownSignal.interruptibly(() -> OpenStorage.open(source, state.placement().options()));
    state.use(source, opened).ifPresent(OpenStorage::close);
    return opened;
  }

  /** Waits for the lease; empty if the storage has no election. */
  private Optional<ElectionLease> awaitLease(OpenStorage storage)
      throws StorageException, UnfitRegistryException, InterruptedException {
    if (storage.election().isEmpty()) {
      candidacy.awaitReadable();
      return Optional.empty();
    }
    Election election = storage.election().get();
    state.announce();
    if (election instanceof Succession succession) {
      succession.refuseWhile(() -> !health().isInOrder());
    }
    warning.retrying();
    Leadership won = win(election);
    ElectionLease lease =
        new ElectionLease(
            won,
            within -> election.campaign(state.self(), within),
            options.patience(),
            pauseDetector);
    lease.watch();
    return Optional.of(lease);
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
    keepWarm();
    standBy();
    warmUp();
    return candidacy.campaign(election);
  }

  private TermEnd lead(Takeover taken, Optional<ElectionLease> lease) {
    Term now = new Term(taken, lease, listener, options.afterLostLead());
    term = Optional.of(now);
    if (stepDownSignal.isSet()) { // standDown may have missed this term
      now.end(TermEnd.CLOSED);
    }
    LOG.info("{} leads", candidacy.name());
    warning.reset();
    standsBy = false;
    long begun = System.nanoTime();
    try {
      state.terms().begin();
      state.changed();
      TermEnd why = now.serve();
      state.terms().end(why.reason());
      backoff.led(System.nanoTime() - begun);
      if (why.remedy() == TermEnd.Remedy.FOLLOW_MOVE) {
        follow(now.move().orElseThrow(), now.registrar().registry().records());
      }
      term = Optional.empty();
      return why;
    } finally {
      now.move().ifPresent(PendingMove::release);
    }
  }

  private void follow(PendingMove move, Records records) {
    source = move.switchOver(state);
    justMoved = Optional.of(records);
  }

  private Takeover recover(OpenStorage storage) throws RecoveryException {
    long begun = System.nanoTime();
    Optional<Records> moved = justMoved;
    justMoved = Optional.empty();
    try (Follower warm = state.copy().takeOver().orElse(null)) {
      if (warm == null && moved.isEmpty() && storage.election().isPresent()) {
        LOG.info("the takeover reads all records: this storage cannot be followed");
      }
      Takeover taken =
          Takeover.of(
              storage.storage(),
              setup(),
              warm != null ? warm : version -> moved,
              state.copy()::refused);
      LOG.info(
          "recovered {} records in {} ms",
          taken.registrar().registry().size(),
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
      return taken;
    }
  }

  private TermEnd notRecovered(RecoveryException e) {
    if (options.awaitsRepair()
        && state.copy().unreadable().isPresent()
        && !e.unreadable().isEmpty()) {
      state.changed();
      return TermEnd.awaitingRepair(e);
    }
    return TermEnd.notRecovered(e);
  }

  private TermEnd refused(UnfitRegistryException why) {
    return TermEnd.notRecovered(Takeover.refused(setup(), why));
  }

  private Setup setup() {
    return state.copy().setup(state.placement().options(), state.observers);
  }

  private void keepWarm() {
    state.copy().standBy(standbyHealth::checkVote);
  }

  private void standBy() {
    if (!standsBy) {
      standsBy = true;
      state.terms().standBy();
      listener.standBy();
    }
  }

  private void warmUp() {
    if (!warmedUp) {
      warmedUp = true;
      RegistrarWarmUp.begin(options.registrar(), listener);
    }
  }
}
