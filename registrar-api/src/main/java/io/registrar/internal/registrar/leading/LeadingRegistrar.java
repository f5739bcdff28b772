package io.registrar.internal.registrar.leading;

import io.registrar.Ages;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistrarOptions;
import io.registrar.Termination;
import io.registrar.UpgradeStatus;
import io.registrar.internal.base.thread.ContextLoader;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.commit.CommitPath;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.expiry.Overdue;
import io.registrar.internal.registrar.outcome.WaitPolicy;
import io.registrar.internal.registrar.recovery.FormatUpgrader;
import io.registrar.internal.registrar.recovery.KnownRecords;
import io.registrar.internal.registrar.recovery.Recovered;
import io.registrar.internal.registrar.recovery.Recovery;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.watch.Receiver;
import io.registrar.internal.registrar.watch.WatchLoop;
import io.registrar.internal.registrar.watch.WatchedRecords;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.record.Registry;
import io.registrar.spi.Capability;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** The real {@link Registrar}. Thread-safe. */
public final class LeadingRegistrar implements Registrar {
  public final CommitPath commits;
  private final ContextLoader embedders = ContextLoader.current();
  private final RegistrarSetup setup;
  private final Storage storage;
  private final FormatUpgrader formats;
  private final TermExpiry expiry;
  private final WaitPolicy waiting;

  private LeadingRegistrar(
      Recovered recovered, Storage storage, RegistrarSetup setup, boolean clockTrusted) {
    this.setup = setup;
    this.storage = storage;
    formats = recovered.formats();
    expiry = new TermExpiry(recovered, storage, setup, clockTrusted);
    commits = expiry.commits;
    waiting = commits.status.waiting;
  }

  /** The work of {@link Registrar#recover}. */
  public static Registrar recover(Storage storage, RegistrarOptions options, int newestLevel)
      throws RecoveryException {
    try {
      LeadingRegistrar registrar =
          takeOver(storage, RegistrarSetup.withoutElector(options, newestLevel), KnownRecords.NONE);
      registrar.handedOut();
      return registrar;
    } catch (UnfitRegistryException e) {
      throw e.forEmbedder();
    } finally {
      Reports.awaitWritten();
    }
  }

  /** No lease expires in the result before {@link #handedOut}. */
  public static LeadingRegistrar takeOver(Storage storage, RegistrarSetup setup, KnownRecords known)
      throws UnfitRegistryException {
    boolean trusted = setup.options().isClockTrusted();
    return Recovery.run(
        storage,
        setup,
        known,
        trusted,
        led -> new LeadingRegistrar(led, storage, setup, trusted),
        LeadingRegistrar::close);
  }

  /**
   * For a part to which an embedder hands a registrar.
   *
   * @throws IllegalArgumentException if it is a fake or a wrapper
   */
  public static LeadingRegistrar of(Registrar registrar) {
    if (registrar instanceof LeadingRegistrar real) {
      return real;
    }
    throw new IllegalArgumentException(
        "this needs the registrar that an elector or Registrar.recover has given, and not a "
            + registrar.getClass().getName());
  }

  @Override
  public <R> CompletableFuture<Outcome<R>> apply(Operation<R> operation, Principal principal) {
    return commits.submit(expiry.ofCaller(DraftOperation.ofThisThread(operation)), principal);
  }

  @Override
  public <R> Outcome<R> applyAndWait(Operation<R> operation, Principal principal)
      throws RegistrarException, InterruptedException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedException("interrupted before the operation was submitted");
    }
    waiting.requirePossible();
    CompletableFuture<Outcome<R>> outcome;
    try (var loader = embedders.enter()) { // as on the writer thread
      outcome =
          commits.commitOrSubmit(
              expiry.ofCaller(DraftOperation.ofThisThread(operation)), principal);
    }
    return await(outcome);
  }

  /**
   * For a registrar whose clock only a test moves. The result does what that has made due. It
   * blocks, unless an operation, an observer or a callback calls it, for which it would wait.
   */
  public Runnable onManualClock() {
    expiry.stalls.ignoreWaits();
    return () -> {
      if (!waiting.writerLock().isHeldByCurrentThread() && !waiting.callbacks().isInside()) {
        expiry.expirer.catchUpNow();
      }
    };
  }

  /** The records that are past their retention, and why they are still there. Does not block. */
  public List<Overdue> overdue() {
    return expiry.expirer.overdue();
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

  @Override
  public Registry registry() {
    return commits.status.registry();
  }

  @Override
  public <V> Watch watch(RecordType<V> type, Consumer<Watch.Update<V>> listener) {
    try (var loader = embedders.orCallers().enter()) {
      return WatchLoop.start(
          commits.status.latest,
          () -> {},
          () -> "",
          WatchedRecords.of(type),
          Receiver.of(listener),
          setup.calls());
    }
  }

  @Override
  public Snapshot snapshot() {
    return commits.snapshot(Records::stored);
  }

  @Override
  public MasterInfo master() {
    return options().master();
  }

  @Override
  public void confirmLeadership(Duration timeout) throws RegistrarException, InterruptedException {
    commits.confirmLeadership(timeout);
  }

  @Override
  public CompletableFuture<Termination> terminated() {
    return commits.terminated();
  }

  @Override
  public boolean hasTerminated() {
    return commits.hasTerminated();
  }

  @Override
  public int queued() {
    return commits.queued();
  }

  public ForeignCalls calls() {
    return setup.calls();
  }

  /** Whether it is ending without having been closed. That is so before any caller learns of it. */
  public boolean isFailing() {
    Termination end = commits.status.termination();
    return end != null && end.reason() != Termination.Reason.CLOSED;
  }

  /** Lets the graces run out, since all of the embedder's code can now have this registrar. */
  public void handedOut() {
    expiry.stalls.handedOut();
  }

  /** Stops record expiry and the marking of agents, as clients can no longer reach this term. */
  public void markEnding() {
    expiry.stalls.markTermEnding();
  }

  public boolean isEnding() {
    return expiry.stalls.isTermEnding();
  }

  public RegistrarOptions options() {
    return setup.options();
  }

  @Override
  public Ages ages() {
    return expiry.clock.ages();
  }

  @Override
  public UpgradeStatus upgradeStatus() {
    return new UpgradeStatus(
        commits.level(),
        Math.max(commits.level(), setup.newestLevel()),
        storage.olderMembers(),
        formats.waitsFor());
  }

  @Override
  public Outcome<UpgradeStatus> finishUpgrade(Principal principal, Duration timeout)
      throws RegistrarException, InterruptedException {
    DraftOperation<Integer> raise =
        edit -> formats.raiseLevel(edit, commits.level(), setup.newestLevel());
    Outcome<Integer> raised = applyAndWait(raise, principal);
    if (raised instanceof Outcome.Refused<Integer> refused) {
      return new Outcome.Refused<>(refused.cause(), refused.reason());
    }
    formats.follow(commits.level(), timeout);
    return raised instanceof Outcome.Applied<Integer> applied
        ? new Outcome.Applied<>(upgradeStatus(), applied.version())
        : new Outcome.Unchanged<>(upgradeStatus(), registry().version());
  }

  @Override
  public void close() {
    close(() -> {});
  }

  /**
   * Runs an idempotent task once no commit is in flight, before the wait for the witness's disk.
   */
  public void close(Runnable afterSession) {
    waiting.requirePossible();
    expiry.clock.atEnd().map(commits::hurriedIfAlone).ifPresent(expiry::submit);
    commits.close(afterSession);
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
