package io.registrar;

import io.registrar.internal.Daemons;
import io.registrar.internal.OutOfMemory;
import io.registrar.record.Registry;
import io.registrar.watch.internal.LatestRegistry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * What other threads see of the writer: its latest state, and whether it has ended. Also has the
 * threads that end with it.
 */
final class RegistrarStatus implements Committer.Owner {
  private static final long WITNESS_BEFORE_END_MILLIS = 1_000;

  final ScheduledExecutorService timer = Daemons.scheduler("registrar-timer");
  final ExecutorService outcomes =
      Executors.newSingleThreadExecutor(Daemons.named("registrar-outcomes"));
  final LatestRegistry latest = new LatestRegistry();
  final CountDownLatch ended = new CountDownLatch(1);
  final CompletableFuture<Termination> terminated = new CompletableFuture<>();

  private final WitnessUpdater witness;
  private final LatestRegistry electorsCopy;
  private volatile Registry registry;
  private volatile @Nullable Termination termination;

  RegistrarStatus(Registry recovered, WitnessUpdater witness, LatestRegistry electorsCopy) {
    this.registry = recovered;
    this.witness = witness;
    this.electorsCopy = electorsCopy;
    latest.read(latest.mark(), recovered);
  }

  Registry registry() {
    return registry;
  }

  /** Null while submissions are accepted. */
  @Nullable Termination termination() {
    return termination;
  }

  @Override
  public void published(Registry now) {
    registry = now; // first: a listener may read it
    latest.advance(now);
    electorsCopy.advance(now);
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
      timer.shutdown();
      witness.end();
    }
    if (!outcomes.isShutdown()) {
      outcomes.execute(OutOfMemory.retrying(() -> completeTermination(why)));
      outcomes.shutdown();
    }
    latest.close();
    ended.countDown();
  }

  /** Waits briefly for the witness first, because a listener may exit the process. */
  private void completeTermination(Termination why) {
    try {
      witness.awaitEnd(WITNESS_BEFORE_END_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    terminated.complete(why);
  }
}
