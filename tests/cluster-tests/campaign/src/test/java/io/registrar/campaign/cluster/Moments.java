package io.registrar.campaign.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Tells when a {@link Moment} has come, and at which machine. Thread-safe.
 *
 * <p>A fault follows its moment by a millisecond or more, and a signal by tens of them on a busy
 * machine. Any sync is taken for a commit or a vote, also the sync of a witness or a lease.
 */
public final class Moments {
  /** Shorter than a sync. */
  private static final long POLL_NANOS = 100_000;

  private static final int FLOOD_MILLIS = 3_000;

  private final Cluster cluster;
  private final List<BiConsumer<Moment, Machine>> listeners = new CopyOnWriteArrayList<>();

  Moments(Cluster cluster) {
    this.cluster = cluster;
  }

  /** For what the masters report. It is called on their conversations' threads, or a timer's. */
  public void listen(BiConsumer<Moment, Machine> listener) {
    listeners.add(listener);
  }

  void announce(Moment moment, Machine at) {
    listeners.forEach(listener -> listener.accept(moment, at));
    if (moment == Moment.SNAPSHOT_ENDED) {
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)
          .execute(() -> announce(Moment.SNAPSHOT_NEEDED, at));
    }
  }

  /** Completes at the next one at such a machine. To cancel it stops the watch. */
  public CompletableFuture<Void> next(Moment moment, Predicate<Machine> where) {
    CompletableFuture<Void> seen = new CompletableFuture<>();
    BiConsumer<Moment, Machine> listener =
        (which, at) -> {
          if (which == moment && where.test(at)) {
            seen.complete(null);
          }
        };
    listeners.add(listener);
    seen.whenComplete((done, cancelled) -> listeners.remove(listener));
    return seen;
  }

  /** Waits for the next one; empty if it has not come by the end of this time. */
  public Optional<Machine> await(Moment moment, Duration patience, Runnable provoke)
      throws IOException {
    CompletableFuture<Optional<Machine>> seen = new CompletableFuture<>();
    seen.completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS);
    BiConsumer<Moment, Machine> listener =
        (which, at) -> {
          if (which == moment) {
            seen.complete(Optional.of(at));
          }
        };
    listeners.add(listener);
    try {
      if (moment == Moment.SNAPSHOT_BEGUN) {
        cluster.leader().flatMap(Master::conversation).ifPresent(it -> it.watchSnapshots(patience));
      }
      provoke.run();
      if (moment == Moment.COMMIT_IN_FLIGHT) {
        poll(cluster.keepers(), Hardware.Syncs.BEGUN, seen);
      } else if (moment == Moment.VOTE_SENT) {
        poll(voters(), Hardware.Syncs.ENDED, seen);
      }
      // One flood is often too little: a snapshot is due when the tail outgrows the state.
      while (moment.isOfSnapshot() && !comesWithin(seen, FLOOD_MILLIS)) {
        provoke.run();
      }
      return seen.join();
    } finally {
      listeners.remove(listener);
    }
  }

  private static boolean comesWithin(CompletableFuture<?> seen, int millis) {
    return seen.thenApply(it -> true)
        .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
        .join();
  }

  private List<Machine> voters() {
    Optional<Machine> leader = cluster.leader().map(Master::machine);
    List<Machine> keepers = cluster.keepers();
    return keepers.stream()
        .filter(it -> keepers.size() == 1 || !leader.equals(Optional.of(it)))
        .toList();
  }

  private static void poll(
      List<Machine> machines, Hardware.Syncs syncs, CompletableFuture<Optional<Machine>> seen)
      throws IOException {
    int[] before = new int[machines.size()];
    for (int i = 0; i < before.length; i++) {
      before[i] = machines.get(i).hardware().count(syncs);
    }
    while (!seen.isDone()) {
      LockSupport.parkNanos(POLL_NANOS);
      for (int i = 0; i < before.length; i++) {
        if (machines.get(i).hardware().count(syncs) != before[i]) {
          seen.complete(Optional.of(machines.get(i)));
        }
      }
    }
  }
}
