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

/** Tells when a {@link Moment} has come, and at which machine. Thread-safe. */
public final class Moments {
  /** Shorter than a sync. */
  private static final long POLL_NANOS = 100_000;

  private final Cluster cluster;
  private final List<BiConsumer<Moment, Machine>> listeners = new CopyOnWriteArrayList<>();

  Moments(Cluster cluster) {
    this.cluster = cluster;
  }

  /** For what the masters report. It is called on their conversations' threads. */
  public void listen(BiConsumer<Moment, Machine> listener) {
    listeners.add(listener);
  }

  void announce(Moment moment, Machine at) {
    listeners.forEach(listener -> listener.accept(moment, at));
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
      return seen.join();
    } finally {
      listeners.remove(listener);
    }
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
