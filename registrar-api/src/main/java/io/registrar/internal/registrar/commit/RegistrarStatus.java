package io.registrar.internal.registrar.commit;

import io.registrar.Termination;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.internal.registrar.calls.CallWatcher;
import io.registrar.internal.registrar.header.RegistrySuccessor;
import io.registrar.internal.registrar.outcome.OutcomeFuture;
import io.registrar.internal.registrar.outcome.SharedFuture;
import io.registrar.internal.registrar.outcome.WaitPolicy;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.internal.registrar.watch.Lineage;
import io.registrar.internal.registrar.witness.WitnessUpdater;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * What other threads see of the writer: its latest state, and whether it has ended. Also has the
 * threads that end with it.
 */
public final class RegistrarStatus {
  private static final long WITNESS_BEFORE_END_MILLIS = 1_000;

  public final WaitPolicy waiting;
  public final LatestRegistry latest = new LatestRegistry();
  public final OutcomeFuture<Termination> terminated;
  public final SharedFuture<Termination> forCallers;
  public final CompletableFuture<Boolean> endDelivered = new CompletableFuture<>();
  final CountDownLatch ended = new CountDownLatch(1);
  final WitnessUpdater witness;
  private final LatestRegistry electorsCopy;
  private volatile Registry registry;
  private volatile @Nullable RegistrarEnd end;
  private boolean endWatched; // confined to the timer

  RegistrarStatus(Registry recovered, WitnessUpdater witness, RegistrarSetup setup) {
    this.registry = recovered;
    this.witness = witness;
    waiting = new WaitPolicy(setup.calls());
    terminated = new OutcomeFuture<>(waiting);
    forCallers = new SharedFuture<>(terminated);
    this.electorsCopy = setup.latest();
    latest.read(latest.mark(), recovered, Lineage.NONE);
    waiting.callbacks().start();
  }

  public Registry registry() {
    return registry;
  }

  /** Null while submissions are accepted. */
  public @Nullable Termination termination() {
    RegistrarEnd now = end;
    return now == null ? null : now.termination();
  }

  /** Only once the registrar has terminated. */
  public RegistrarEnd end() {
    return Objects.requireNonNull(end);
  }

  /** A new state is durable. */
  void published(Registry now, Batch changes) {
    LatestRegistry.Step step = new LatestRegistry.Step(registry.version(), changes);
    registry = now; // first: a listener may read it
    latest.advance(now, step);
    electorsCopy.advance(now, step);
    witness.saw(now);
  }

  /** A commit or a confirmation that began at that time has succeeded. */
  void proven(long nanos) {
    electorsCopy.led(nanos);
  }

  /** How long ago this registrar last certainly led. */
  Duration sinceProven() {
    return electorsCopy.state().orElseThrow().age();
  }

  /** The registry is now active in another storage. */
  void moved(RegistrySuccessor there) {
    witness.moved(there);
  }

  /** The writer is terminating; further submissions must be rejected. */
  void ending(RegistrarEnd why) {
    end = why;
  }

  /** All submissions are answered, and no more calls are made on the session. Idempotent. */
  void ended(Termination why) {
    if (ended.getCount() > 0) {
      witness.end();
    }
    waiting.callbacks().end(() -> deliverEnd(why));
    latest.close();
    ended.countDown();
  }

  private void deliverEnd(Termination why) {
    settleEnd(why);
    terminated.deliver();
    forCallers.deliver();
    endDelivered.complete(true);
  }

  /** Runs on the timer. The end is queued behind the callbacks, which may take long. */
  void watchEnd() {
    Termination why = termination();
    if (why != null && ended.getCount() == 0 && !endDelivered.isDone() && !endWatched) {
      Daemons.start("registrar-end", OutOfMemory.retrying(() -> deliverEndIfBlocked(why)));
      endWatched = true;
    }
  }

  /** A master that never heard of the end would keep its lease, and nobody else could lead. */
  private void deliverEndIfBlocked(Termination why) {
    settleEnd(why);
    while (!endDelivered.isDone()) {
      LockSupport.parkNanos(CallWatcher.PERIOD.toNanos());
      if (waiting.callbacks().slot.isBlocked()) {
        deliverEnd(why);
      }
    }
  }

  /** Waits briefly for the witness first, because a listener may exit the process. */
  private void settleEnd(Termination why) {
    try {
      witness.awaitEnd(WITNESS_BEFORE_END_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    terminated.settle(why);
  }
}
