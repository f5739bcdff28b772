package io.registrar.internal.commit;

import io.registrar.Ages;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.RegistrarException;
import io.registrar.RegistrarOptions;
import io.registrar.Termination;
import io.registrar.UpgradeStatus;
import io.registrar.internal.ContextLoader;
import io.registrar.internal.Daemons;
import io.registrar.internal.calls.CallSlot;
import io.registrar.internal.calls.CallWatcher;
import io.registrar.internal.calls.ForeignCalls;
import io.registrar.internal.edit.DraftOperation;
import io.registrar.internal.edit.SoleOperation;
import io.registrar.internal.expiry.Expirer;
import io.registrar.internal.expiry.ExpiryRule;
import io.registrar.internal.expiry.Overdue;
import io.registrar.internal.expiry.Stalls;
import io.registrar.internal.outcome.Waiting;
import io.registrar.internal.recovery.FormatUpgrader;
import io.registrar.internal.recovery.Recovered;
import io.registrar.internal.recovery.Setup;
import io.registrar.internal.time.ClockLags;
import io.registrar.internal.time.ClockReader;
import io.registrar.internal.time.MeasuringClock;
import io.registrar.internal.time.TermClock;
import io.registrar.internal.time.TimeLedger;
import io.registrar.internal.time.TwoClocks;
import io.registrar.internal.witness.WitnessUpdater;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.Capability;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.watch.Watch;
import io.registrar.watch.internal.Receiver;
import io.registrar.watch.internal.WatchLoop;
import io.registrar.watch.internal.WatchedRecords;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** What stands behind a {@code Registrar}, whose methods document these. Thread-safe. */
public final class LeadingRegistrar {
  private static final long SESSION_CLOSES_WITHIN_MILLIS = 10_000;
  private static final long WITNESS_ENDS_WITHIN_MILLIS = 5_000;
  private static final Duration LAST_SAVE_WITHIN = Duration.ofSeconds(2);

  private final ContextLoader embedders = ContextLoader.current();
  private final Setup setup;
  private final RegistrarOptions options;
  private final Storage storage;
  private final FormatUpgrader formats;
  private final SubmissionQueue queue;
  private final Waiting waiting;
  private final Thread writer;
  private final CommittedState state;
  private final PendingOperations pending;
  private final WatchedSession session;
  private final CommitLoop loop;
  private final WitnessUpdater witness;
  private final TermClock clock;
  private final Stalls stalls;
  private final Expirer expirer;
  private final RegistrarStatus status;
  private final Intake intake;

  /**
   * @param clockTrusted whether the options' clock alone decides expiry
   */
  public LeadingRegistrar(Recovered recovered, Storage storage, Setup setup, boolean clockTrusted) {
    this.setup = setup;
    this.options = setup.options();
    this.storage = storage;
    formats = recovered.formats();
    witness = recovered.witness();
    status = new RegistrarStatus(recovered.registry(), witness, setup);
    waiting = status.waiting;
    queue = new SubmissionQueue(options.queueCapacity());
    List<ExpiryRule<?>> rules = ExpiryRules.rulesOf(setup.types());
    Records records = registry().records();
    clock =
        clockTrusted
            ? TermClock.trusting(options.clock())
            : new MeasuringClock(
                options.clock(),
                System::nanoTime,
                ClockLags.of(records, System::nanoTime, this::applyOwn),
                records,
                TimeLedger.termOf(recovered.header().history().newest(), records),
                ExpiryRules.kindsOf(rules));
    CallSlot slot = setup.calls().awaitedSlot();
    session =
        new WatchedSession(
            recovered.session(), options.storeTimeout(), waiting.spinner(), setup.calls(), slot);
    stalls = new Stalls(setup.types(), clock, System::nanoTime, () -> writesHeldUpMillis(slot));
    intake = new Intake(queue, status, stalls, setup);
    state = new CommittedState(recovered, storage, options, clock.ages());
    pending = new PendingOperations(queue, options.queueCapacity());
    var notifier = new OutcomeNotifier(waiting.callbacks(), setup.observer(), slot);
    var committer = new Committer(state, session, pending, notifier, status, slot, stalls);
    loop = new CommitLoop(committer, session, pending, slot, options, waiting.writerLock());
    writer = Daemons.start("registrar-writer", loop);
    status.endDelivered.thenRun(setup.calls().watcher.every(CallWatcher.PERIOD, this::onTimer));
    expirer =
        new Expirer(
            rules, storage.usualBatch(), clock, stalls, System::nanoTime, new ExpiryWriter());
    expirer.start();
    if (clock.ages() instanceof TwoClocks clocks) {
      ClockReader reader = ClockReader.start(storage, options.storeTimeout(), clocks);
      status.terminated.thenRun(reader::end);
      status.endDelivered.thenRun(
          setup.calls().watcher.every(Duration.ofSeconds(1), clocks::saveLags));
    }
  }

  private void onTimer() {
    loop.giveUpIfOverdue();
    status.watchEnd();
    if (stalls.anyTypeHasGrace()) {
      stalls.measure();
    }
  }

  /** For how long the oldest call has lasted that keeps writes from being answered. */
  private long writesHeldUpMillis(CallSlot writing) {
    return Math.max(
        Math.max(writing.lastedMillis(), session.backgroundMillis()),
        waiting.callbacks().slot.lastedMillis());
  }

  public <R> CompletableFuture<Outcome<R>> apply(DraftOperation<R> operation, Principal principal) {
    Submission.OfOperation<R> submission = ofCaller(operation, principal);
    waiting.callbacks().mayAwait(submission.promise());
    intake.submit(submission);
    return submission.promise();
  }

  public <R> Outcome<R> applyAndWait(DraftOperation<R> operation, Principal principal)
      throws RegistrarException, InterruptedException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedException("interrupted before the operation was submitted");
    }
    waiting.requirePossible();
    Submission.OfOperation<R> submission = ofCaller(operation, principal);
    try (var loader = embedders.enter()) { // as on the writer thread
      if (intake.isClosing() || !loop.tryCommitOnCallerThread(submission)) {
        intake.submit(submission);
      }
    }
    return await(submission.promise());
  }

  private <R> Submission.OfOperation<R> ofCaller(DraftOperation<R> operation, Principal principal) {
    return submissionOf(
        operation instanceof SoleOperation ? operation : stalls.measuringQueue(operation),
        principal);
  }

  /** A move's last commit must change no record. */
  private <R> Submission.OfOperation<R> submissionOf(
      DraftOperation<R> operation, Principal principal) {
    DraftOperation<R> timed =
        edit -> {
          R result = operation.perform(edit);
          clock.afterOperation(edit);
          return result;
        };
    return new Submission.OfOperation<>(
        operation instanceof SoleOperation ? operation : timed, principal, waiting);
  }

  private <R> CompletableFuture<Outcome<R>> applyOwn(DraftOperation<R> operation) {
    Submission.OfOperation<R> submission = submissionOf(operation, Principal.MASTER);
    intake.submitOwn(submission);
    return submission.promise();
  }

  private final class ExpiryWriter implements Expirer.Writer {
    @Override
    public Records records() {
      return registry().records();
    }

    @Override
    public <R> CompletableFuture<Outcome<R>> submit(DraftOperation<R> operation) {
      return applyOwn(operation);
    }

    @Override
    public int capacity() {
      return options.queueCapacity();
    }

    @Override
    public CompletableFuture<?> end() {
      return status.terminated;
    }

    @Override
    public ForeignCalls calls() {
      return setup.calls();
    }
  }

  /**
   * For a registrar whose clock only a test moves. The result does what that has made due. It
   * blocks, unless an operation, an observer or a callback calls it, for which it would wait.
   */
  public Runnable onManualClock() {
    stalls.ignoreWaits();
    return () -> {
      if (!waiting.writerLock().isHeldByCurrentThread() && !waiting.callbacks().isInside()) {
        expirer.catchUpNow();
      }
    };
  }

  /** The records that are past their retention, and why they are still there. Does not block. */
  public List<Overdue> overdue() {
    return expirer.overdue();
  }

  /** Waits for an outcome, and throws its failure unwrapped. */
  public static <T> T await(CompletableFuture<T> outcome)
      throws RegistrarException, InterruptedException {
    try {
      return outcome.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RegistrarException cause) {
        throw cause;
      }
      if (e.getCause() instanceof RuntimeException fault) {
        throw fault;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  public Registry registry() {
    return status.registry();
  }

  public <V> Watch watch(RecordType<V> type, Consumer<Watch.Update<V>> listener) {
    try (var loader = embedders.orCallers().enter()) {
      return WatchLoop.start(
          status.latest,
          () -> {},
          () -> "",
          WatchedRecords.of(type),
          Receiver.of(listener),
          setup.calls());
    }
  }

  public Snapshot snapshot() {
    Registry now = registry();
    return new InMemorySnapshot(now, state.headerFor(now));
  }

  public ForeignCalls calls() {
    return setup.calls();
  }

  /** Whether it is ending without having been closed. That is so before any caller learns of it. */
  public boolean isFailing() {
    Termination end = status.termination();
    return end != null && end.reason() != Termination.Reason.CLOSED;
  }

  /** Lets the graces run out, since all of the embedder's code can now have this registrar. */
  public void handedOut() {
    stalls.handedOut();
  }

  /** Stops record expiry and the marking of agents, as clients can no longer reach this term. */
  public void markEnding() {
    stalls.markTermEnding();
  }

  public boolean isEnding() {
    return stalls.isTermEnding();
  }

  public RegistrarOptions options() {
    return options;
  }

  public Ages ages() {
    return clock.ages();
  }

  public void confirmLeadership(Duration timeout) throws RegistrarException, InterruptedException {
    waiting.requirePossible();
    Submission.OfConfirmation confirmation = new Submission.OfConfirmation(waiting);
    intake.submit(confirmation);
    try {
      confirmation.promise().getWithoutSpinning(timeout.toNanos());
    } catch (TimeoutException e) {
      throw TopPackage.access()
          .unreachable("leadership could not be confirmed within " + timeout, e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RegistrarException cause) {
        throw cause;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  public UpgradeStatus upgradeStatus() {
    return new UpgradeStatus(
        state.level(), setup.newestLevel(), storage.olderMembers(), formats.waitsFor());
  }

  public Outcome<UpgradeStatus> finishUpgrade(Principal principal, Duration timeout)
      throws RegistrarException, InterruptedException {
    Outcome<Integer> raised =
        applyAndWait(
            edit -> formats.raiseLevel(edit, state.level(), setup.newestLevel()), principal);
    if (raised instanceof Outcome.Refused<Integer> refused) {
      return new Outcome.Refused<>(refused.cause(), refused.reason());
    }
    formats.follow(state.level(), timeout);
    return raised instanceof Outcome.Applied<Integer> applied
        ? new Outcome.Applied<>(upgradeStatus(), applied.version())
        : new Outcome.Unchanged<>(upgradeStatus(), registry().version());
  }

  public CompletableFuture<Termination> terminated() {
    return status.forCallers.copy();
  }

  public boolean hasTerminated() {
    return status.terminated.isDone();
  }

  /** Whether a registrar ended at its operation limit, after which another may follow. */
  public static boolean endedAtLimit(Termination end) {
    return SessionFailure.isStuck(end);
  }

  public int queued() {
    return queue.size() + pending.leftOver();
  }

  public void close() {
    close(() -> {});
  }

  /**
   * Runs an idempotent task once no commit is in flight, before the wait for the witness's disk.
   */
  public void close(Runnable afterSession) {
    waiting.requirePossible();
    clock.atEnd().map(this::hurriedIfAlone).ifPresent(this::applyOwn);
    intake.close();
    boolean interrupted = false;
    while (true) {
      try {
        status.ended.await();
        loop.awaitSessionClosed(writer, SESSION_CLOSES_WITHIN_MILLIS);
        afterSession.run();
        witness.awaitEnd(WITNESS_ENDS_WITHIN_MILLIS);
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The next leader must not wait out an outage for a commit that no caller has asked for. */
  private <R> DraftOperation<R> hurriedIfAlone(DraftOperation<R> last) {
    return edit -> {
      if (edit.records() == registry().records()) {
        session.hurry(LAST_SAVE_WITHIN);
      }
      return last.perform(edit);
    };
  }

  /** Refuses a caller for whom the registrar's end would wait. */
  public void requireMayAwaitEnd() {
    waiting.requirePossible();
  }

  public void requireMayMove() {
    waiting.requirePossible();
    waiting.callbacks().requireOutside("a move");
  }

  public boolean isDurable() {
    return storage.capabilities().contains(Capability.DURABLE);
  }
}
