package io.registrar;

import com.google.errorprone.annotations.CheckReturnValue;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.watch.Watch;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * [For embedders] Changes the records while this master leads. A {@code LeaderElector} gives one to
 * each term; a tool that runs alone and once may call {@link #recover} instead.
 *
 * <p>{@link #registry} is the state, and {@link #apply} changes it by an {@link Operation}, such as
 * a lambda over {@link RegistryEdit}. Each result is an {@link Outcome}, delivered once it is
 * durable.
 *
 * <pre>{@code
 * Flag stored = registrar.applyAndWait(new SetFlag(flag)).result();
 * }</pre>
 *
 * <p><b>It fails fast.</b> When another leader has taken over, or the outcome of a commit cannot be
 * known, the registrar terminates permanently: pending operations fail with the reason, {@link
 * #terminated} completes, and the elector stands by again.
 *
 * <p>Operations wait in a bounded queue while a commit is in flight; all of them go into the next
 * commit (group commit), unless they are hundreds or exceed the storage's limits. A commit carries
 * the records that changed, so its size does not grow with the registry.
 *
 * <p>All methods may be called by any thread, but an {@link Operation} or a {@link
 * RegistrarObserver} that would wait for its own commit gets an {@link IllegalStateException}.
 *
 * <p><b>Callbacks</b> on the returned futures run in order on one thread, so one that blocks delays
 * every later answer, and is logged after five seconds. Register it with an {@code ...Async} method
 * instead. A callback may still wait for an outcome, or for a stage derived from one. While it
 * waits for any other future than an outcome itself, the operations that it has submitted are
 * answered ahead of their turn, on a second thread.
 *
 * <p>A test may fake or wrap this interface, to which a later release may add methods. {@code
 * AgentFailover}, {@link RegistryMove} and periodic tasks need the real one.
 */
public interface Registrar extends AutoCloseable {
  /**
   * Takes over the registry in this storage, or creates one in an empty storage, and leads it. The
   * first commit, which records the leader, is durable on return.
   *
   * <p>Blocks. The fetch timeout bounds each wait for records, and the store timeout bounds the
   * commit and the witness; a call that hangs is abandoned five seconds later. The storage stays
   * open when the registrar ends or is closed; the caller must close it.
   *
   * @throws RecoveryException if the registry may not be led (not the expected one, rolled back,
   *     damaged, written by a newer release, or inactive), or could not be reached; the message
   *     says what to do
   */
  static Registrar recover(Storage storage, RegistrarOptions options) throws RecoveryException {
    return LeadingRegistrar.recover(storage, options, options.newestLevel());
  }

  /**
   * Submits an operation; the future completes once its outcome is durable.
   *
   * <p>Does not block. The future always completes: with an {@link Outcome}; or exceptionally with
   * {@link BusyException}, {@link UnreachableException} or {@link RegistrarEndedException}, each of
   * which means that nothing was changed; or with {@link OutcomeUnknownException}; or with whatever
   * unchecked exception the operation itself threw, in which case nothing was changed either.
   * Cancelling it, or letting it time out, has no effect on the operation, which may still be
   * applied.
   *
   * @param operation what to do
   * @param principal the requester
   */
  <R> CompletableFuture<Outcome<R>> apply(Operation<R> operation, Principal principal);

  /** As {@link #apply(Operation, Principal)}, on behalf of {@link Principal#MASTER}. */
  default <R> CompletableFuture<Outcome<R>> apply(Operation<R> operation) {
    return apply(operation, Principal.MASTER);
  }

  /**
   * As {@link #apply}, for a caller that waits for the outcome anyway: blocks until it is durable.
   *
   * <p>If nothing else is queued, and the storage allows it ({@link
   * io.registrar.spi.StorageSession#ignoresInterrupts}), the calling thread itself performs the
   * operation and writes the commit, which saves two context switches. It then takes as long as the
   * disk does, and ignores interrupts. It never does so with an {@linkplain
   * RegistrarOptions.Builder#operationLimit operation limit}. A virtual thread performs the
   * operation, but leaves the commit to the writer thread.
   *
   * @throws RegistrarException for the same failures as {@link #apply}
   * @throws InterruptedException if interrupted before or while it waits; the operation may still
   *     be performed
   */
  @CheckReturnValue
  <R> Outcome<R> applyAndWait(Operation<R> operation, Principal principal)
      throws RegistrarException, InterruptedException;

  /** As {@link #applyAndWait(Operation, Principal)}, on behalf of {@link Principal#MASTER}. */
  @CheckReturnValue
  default <R> Outcome<R> applyAndWait(Operation<R> operation)
      throws RegistrarException, InterruptedException {
    return applyAndWait(operation, Principal.MASTER);
  }

  /**
   * The state after the latest commit. Does not block; another leader may have taken over since.
   */
  Registry registry();

  /**
   * Tells a listener of the records of a type now, and then of each change, until the watch is
   * closed or this registrar has ended. To go on after that, use {@code LeaderElector.watch}.
   */
  <V> Watch watch(RecordType<V> type, Consumer<Watch.Update<V>> listener);

  /**
   * A snapshot of the latest commit, read from memory without blocking commits. Closing it is
   * optional. To save it on a busy leader, use {@link io.registrar.snapshot.SavePacer}.
   */
  Snapshot snapshot();

  /** The master that this registrar leads for. */
  MasterInfo master();

  /** Decides which records have expired. Never decide that with a single clock. */
  Ages ages();

  /**
   * Returns if this registrar was still the leader at some moment during the call, so that {@link
   * #registry}, read after it, is no older than the call.
   *
   * @param timeout how long to wait; the storage's own limit is the store timeout
   * @throws UnreachableException if that could not be confirmed in time
   * @throws RegistrarEndedException if another master leads, or the registrar has ended for another
   *     reason
   */
  void confirmLeadership(Duration timeout) throws RegistrarException, InterruptedException;

  /** The registry's feature level, and the highest one this program supports. */
  UpgradeStatus upgradeStatus();

  /**
   * Switches the registry to the newest formats, which older releases refuse. Call it once no older
   * release will run again. Blocks.
   *
   * <p>Refused if the storage knows of an older program that still takes part. Other standby
   * masters cannot be detected: they fail at their next start. If the storage cannot switch to its
   * new format now, {@link UpgradeStatus#waitsFor} says why; the switch is retried by the next
   * call, and by the next leader.
   *
   * @param principal the requester
   * @param timeout how long the storage may take
   * @throws RegistrarException for the same failures as {@link #apply}
   */
  Outcome<UpgradeStatus> finishUpgrade(Principal principal, Duration timeout)
      throws RegistrarException, InterruptedException;

  /**
   * Completes, with the reason, when the registrar has ended; never exceptionally. That is after
   * all outcomes, unless a callback has been blocking for five seconds.
   *
   * <p>Each call gives a future of the caller's own. One that was only polled is not kept, so give
   * {@code allOf} and {@code anyOf} a new one.
   */
  CompletableFuture<Termination> terminated();

  /**
   * Whether the registrar has ended; true by the time that {@link #terminated} completes.
   *
   * @since 1.1.0
   */
  boolean hasTerminated();

  /** How many operations wait for a commit now. */
  int queued();

  /**
   * Terminates the registrar. Earlier submissions are still committed and answered; later ones are
   * rejected. Blocks until done, for at most the store timeout per batch. An operation that blocks
   * holds it up, until the operation limit if there is one. Idempotent.
   *
   * <p><b>Do not close a registrar that a {@code LeaderElector} has given you</b>, as
   * try-with-resources would: that gives up the lead. The elector closes it when the term ends.
   */
  @Override
  void close();
}
