package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Machine;
import io.registrar.campaign.cluster.Master;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Draws faults and their victims. A seed gives the same faults at the same times of a round. */
final class Nemesis {
  private final Cluster cluster;
  private final List<Fault> faults;
  private final Random random;
  private final Schedule schedule;

  /** Never ended by a fault, so that growth would show in its process; none in a short campaign. */
  private final Supplier<Optional<Machine>> elder;

  /**
   * @param faults to draw from; one that is listed twice comes twice as often
   */
  Nemesis(
      Cluster cluster,
      List<Fault> faults,
      long seed,
      Schedule schedule,
      Supplier<Optional<Machine>> elder) {
    this.cluster = cluster;
    this.faults = faults;
    this.random = new Random(seed);
    this.schedule = schedule;
    this.elder = elder;
  }

  /** Begins two to five faults within a few seconds. The result completes when all are healed. */
  CompletableFuture<Void> storm() {
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (int count = random.nextInt(2, 6); count > 0; count--) {
      Fault fault = faults.get(random.nextInt(faults.size()));
      Random own = new Random(random.nextLong());
      // Most end before any timeout does; some outlast the lease, or the store's timeout too.
      int millis =
          own.nextInt(100, List.of(2_000, 6_000, 6_000, 13_000, 25_000).get(own.nextInt(5)));
      all.add(
          schedule.after(
              own.nextInt(4_000),
              () ->
                  strike(fault, victims(fault.aim(), own), own, schedule.after(millis, () -> {}))));
    }
    return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
  }

  /** In some rounds, begins the faults under which a master must lead all the same. */
  CompletableFuture<Void> weather(CompletableFuture<?> end) {
    Random disks = new Random(random.nextLong());
    Random pauses = new Random(random.nextLong());
    if (random.nextInt(4) != 0) {
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.allOf(
        schedule.after(0, () -> strike(Fault.SLOW_DISK, cluster.keepers(), disks, end)),
        schedule.after(0, () -> strike(Fault.STUTTER, masters(), pauses, end)));
  }

  private void strike(Fault fault, List<Machine> aimedAt, Random own, CompletableFuture<?> end)
      throws Exception {
    List<Machine> victims = new ArrayList<>(aimedAt);
    if (fault.endsProcesses()) {
      elder.get().ifPresent(victims::remove);
    }
    if (fault.isDiskError() && !cluster.site().serversBearDiskErrors()) {
      victims.removeAll(cluster.site().servers());
    }
    schedule.note(fault + " begins at " + victims);
    fault.strike(new Blow(cluster, victims, own, end, schedule::note));
    schedule.note(fault + " is healed at " + victims);
  }

  private List<Machine> masters() {
    return cluster.masters().stream().map(Master::machine).toList();
  }

  /** The leader, any one, or all. */
  private List<Machine> victims(Fault.Aim aim, Random own) {
    List<Machine> masters = masters();
    List<Machine> among =
        switch (aim) {
          case MASTERS -> masters;
          case DISKS -> own.nextInt(4) == 0 ? masters : cluster.keepers();
          case ANY, LINKS -> own.nextInt(3) == 0 ? cluster.keepers() : masters;
        };
    Machine any = among.get(own.nextInt(among.size()));
    return switch (own.nextInt(4)) {
      case 0 -> among;
      case 1 -> List.of(any);
      default -> List.of(cluster.leader().map(Master::machine).filter(among::contains).orElse(any));
    };
  }
}
