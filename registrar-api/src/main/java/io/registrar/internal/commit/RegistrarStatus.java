package io.registrar.internal.commit;

import io.registrar.Termination;
import io.registrar.internal.Daemons;
import io.registrar.internal.ForeignCalls;
import io.registrar.internal.OutOfMemory;
import io.registrar.internal.header.RegistrySuccessor;
import io.registrar.internal.outcome.Callbacks;
import io.registrar.internal.outcome.OutcomeFuture;
import io.registrar.internal.outcome.SharedFuture;
import io.registrar.internal.outcome.Waiting;
import io.registrar.internal.recovery.Setup;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.internal.witness.WitnessUpdater;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.watch.internal.LatestRegistry;
import io.registrar.watch.internal.Lineage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What other threads see of the writer: its latest state, and whether it has ended. Also has the
 * threads that end with it.
 */
final class RegistrarStatus implements Committer.Owner {
  private static final long WITNESS_BEFORE_END_MILLIS = 1_000;

  final ScheduledExecutorService timer = Daemons.scheduler("registrar-timer");
  final Waiting waiting = new Waiting();
  final LatestRegistry latest = new LatestRegistry();
  final CountDownLatch ended = new CountDownLatch(1);
  final OutcomeFuture<Termination> terminated = new OutcomeFuture<>(waiting);
  final SharedFuture<Termination> forCallers = new SharedFuture<>(terminated);

  private final CountDownLatch endDelivered = new CountDownLatch(1);
  private final WitnessUpdater witness;
  private final LatestRegistry electorsCopy;
  private final ForeignCalls foreign;
  private volatile Registry registry;
  private volatile @Nullable Termination termination;

  RegistrarStatus(Registry recovered, WitnessUpdater witness, Setup setup) {
    this.registry = recovered;
    this.witness = witness;
    this.foreign = setup.calls();
    this.electorsCopy = setup.latest();
    latest.read(latest.mark(), recovered, Lineage.NONE);
    waiting.callbacks().start();
    Runnable check =
        OutOfMemory.retrying(
            () ->
                setup
                    .reports()
                    .accept(
                        new StandingEvent.CallbackChecked(
                            waiting.callbacks().check()
                                ? Optional.of(Callbacks.LIMIT)
                                : Optional.empty())));
    timer.scheduleWithFixedDelay(check, 1, 1, TimeUnit.SECONDS);
  }

  Registry registry() {
    return registry;
  }

  /** Null while submissions are accepted. */
  @Nullable Termination termination() {
    return termination;
  }

  @Override
  public void published(Registry now, Batch changes) {
    LatestRegistry.Step step = new LatestRegistry.Step(registry.version(), changes);
    registry = now; // first: a listener may read it
    latest.advance(now, step);
    electorsCopy.advance(now, step);
    witness.saw(now);
  }

  @Override
  public void moved(RegistrySuccessor there) {
    witness.moved(there);
  }

  @Override
  public void ending(Termination why) {
    termination = why;
  }

  @Override
  public void ended(Termination why) {
    if (!timer.isShutdown()) {
      timer.execute(OutOfMemory.retrying(() -> deliverEndIfBlocked(why)));
      timer.shutdown();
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
    endDelivered.countDown();
  }

  /** A master that never heard of the end would keep its lease, and nobody else could lead. */
  private void deliverEndIfBlocked(Termination why) {
    settleEnd(why);
    while (!Uninterruptibly.await(Deadline.after(Duration.ofSeconds(1)), endDelivered::await)) {
      if (waiting.callbacks().check()) {
        waiting.callbacks().handTo(foreign);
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
