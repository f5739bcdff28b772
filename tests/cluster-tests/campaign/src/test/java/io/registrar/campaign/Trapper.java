package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Machine;
import io.registrar.campaign.cluster.Master;
import io.registrar.campaign.cluster.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Carries out a {@link TriggeredFault}: prepares the ground, waits for the moment, and strikes. */
final class Trapper {
  /** For current reads to meet the delay, while the cluster is otherwise sound. */
  private static final int PRELUDE_MILLIS = 2_000;

  /** For one spell of deafness, and for the answers that trickle in after it. */
  private static final int DEAF_MILLIS = 3_300;

  /** Longer than the period of the witness. */
  private static final int SEQUEL_MILLIS = 1_500;

  private static final Duration PATIENCE = Duration.ofSeconds(15);

  private final Striker striker;
  private final Cluster cluster;
  private final Schedule schedule;
  private final Consumer<Moment> provoke;

  /**
   * @param provoke brings about a moment that is rare by itself; must not block
   */
  Trapper(Striker striker, Consumer<Moment> provoke) {
    this.striker = striker;
    this.provoke = provoke;
    cluster = striker.cluster();
    schedule = striker.schedule();
  }

  /** Blocks until all is healed. Completes {@code sprung} when the fault begins. */
  void spring(TriggeredFault triggered, CompletableFuture<Void> sprung) throws Exception {
    schedule.note(triggered.toString());
    Random own = new Random(triggered.seed());
    Random choices = new Random(own.nextLong());
    List<Machine> masters = cluster.masters().stream().map(Master::machine).toList();
    if (choices.nextBoolean()) {
      prelude(masters, own, choices);
    }
    Machine leader = leader();
    List<Machine> keepers = leaderLast(cluster.keepers(), leader, choices);
    List<Machine> slow =
        switch (triggered.disks()) {
          case NONE -> List.of();
          case THE_LEADERS -> keepers.stream().filter(it -> it == leader).toList();
          case THE_OTHERS -> keepers.stream().filter(it -> it != leader).toList();
        };
    CompletableFuture<Void> over = new CompletableFuture<>();
    CompletableFuture<Void> disks = striker.beside(Fault.SLOW_DISK, slow, own.nextLong(), over);
    try {
      schedule.after(choices.nextInt(200, 500)).join();
      Moment moment = triggered.moment();
      Optional<Machine> scene =
          cluster.moments().await(moment, PATIENCE, () -> provoke.accept(moment));
      List<Machine> victims =
          switch (triggered.target()) {
            case SCENE -> List.of(scene.orElse(leader));
            case LEADER -> List.of(leader());
            case STANDBY -> leaderLast(masters, leader(), choices).subList(0, 1);
            case MAJORITY -> keepers.subList(0, keepers.size() / 2 + 1);
            case KEEPERS -> keepers;
          };
      if (triggered.fault().aim() == Fault.Aim.MASTERS && !masters.containsAll(victims)) {
        victims = List.of(leader);
      }
      schedule.note(moment + scene.map(it -> " is seen at " + it).orElse(" has not come"));
      sprung.complete(null);
      over.completeOnTimeout(null, 500, TimeUnit.MILLISECONDS);
      List<Machine> dying =
          triggered.sequel() == TriggeredFault.Sequel.NONE ? List.of() : List.of(leader);
      CompletableFuture<Void> due = schedule.after(SEQUEL_MILLIS);
      CompletableFuture<Void> sequel =
          due.thenCompose(it -> striker.beside(Fault.KILL, dying, 0, due));
      Machine deposed = moment == Moment.LEASE_WON ? scene.orElse(leader) : leader;
      CompletableFuture<Void> succeeded =
          cluster.moments().next(Moment.ACKNOWLEDGED, at -> at != leader && at != deposed);
      int linger = choices.nextInt(300, 1_000);
      // The old leader comes back while its calls are still open, and the round is no longer than
      // it must be.
      CompletableFuture<Void> end = schedule.after(triggered.millis()).copy();
      succeeded.thenRun(() -> end.completeOnTimeout(null, linger, TimeUnit.MILLISECONDS));
      try {
        striker.strike(triggered.fault(), victims, own, end);
      } finally {
        succeeded.cancel(false);
      }
      sequel.join();
    } finally {
      over.complete(null);
    }
    disks.join();
  }

  private void prelude(List<Machine> masters, Random own, Random choices) {
    List<Machine> order = leaderLast(masters, leader(), choices);
    boolean deafens = choices.nextInt(3) != 0 && order.size() > 2;
    CompletableFuture<Void> deaf =
        deafens
            ? striker.beside(
                Fault.DEAFNESS, order.subList(1, 2), own.nextLong(), schedule.after(DEAF_MILLIS))
            : CompletableFuture.completedFuture(null);
    // Before the disks are slow, which leaves few acknowledgements for reads to follow.
    striker
        .beside(Fault.DELAY, order.subList(0, 1), own.nextLong(), schedule.after(PRELUDE_MILLIS))
        .join();
    deaf.join();
  }

  private Machine leader() {
    return cluster.leader().orElse(cluster.masters().get(0)).machine();
  }

  /** The last is the one that comes back last from a power loss, and the leader knows most. */
  private static List<Machine> leaderLast(List<Machine> machines, Machine leader, Random random) {
    List<Machine> all = new ArrayList<>(machines);
    Collections.shuffle(all, random);
    if (all.remove(leader)) {
      all.add(leader);
    }
    return all;
  }
}
