package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Machine;
import io.registrar.campaign.cluster.Master;
import io.registrar.campaign.cluster.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Draws faults and their victims. A seed gives the same plan for each round. */
final class Nemesis {
  private static final int HAIL_MILLIS = 4_000;

  private final Cluster cluster;
  private final List<Fault> faults;
  private final Random random;
  private final Schedule schedule;

  private final Striker striker;
  private final TriggeredFaults triggeredFaults;
  private final Trapper trapper;
  private int rounds;
  private int limpsUntilRound;
  private CompletableFuture<Void> limpEnd = new CompletableFuture<>();
  private CompletableFuture<Void> limp = CompletableFuture.completedFuture(null);

  /**
   * @param provoke as for {@link Trapper}
   */
  Nemesis(Striker striker, long seed, Consumer<Moment> provoke) {
    this.striker = striker;
    cluster = striker.cluster();
    faults = striker.faults();
    schedule = striker.schedule();
    random = new Random(seed);
    triggeredFaults = new TriggeredFaults(cluster.engine(), faults, random.nextLong());
    trapper = new Trapper(striker, provoke);
  }

  /** Begins a sharp triggered fault that nothing else disturbs. Completes when it is healed. */
  CompletableFuture<Void> skirmish() {
    rounds++;
    limp();
    TriggeredFault triggered = triggeredFaults.nextSharp();
    return schedule.after(0, () -> trapper.spring(triggered, new CompletableFuture<>()));
  }

  /** Begins a few seconds of short faults at all machines. Completes when they are healed. */
  CompletableFuture<Void> hail() {
    return Hail.LIGHT.fall(striker, cluster.machines(), random, schedule.after(HAIL_MILLIS));
  }

  /**
   * Begins a triggered fault, and one to four more faults that follow it within two seconds.
   * Completes when all are healed.
   */
  CompletableFuture<Void> storm() {
    rounds++;
    limp();
    TriggeredFault triggered = triggeredFaults.next();
    CompletableFuture<Void> sprung = new CompletableFuture<>();
    CompletableFuture<Void> trap = schedule.after(0, () -> trapper.spring(triggered, sprung));
    List<CompletableFuture<Void>> all = new ArrayList<>(List.of(trap));
    CompletableFuture<?> begun = CompletableFuture.anyOf(sprung, trap);
    for (int count = random.nextInt(1, 5); count > 0; count--) {
      Fault fault = faults.get(random.nextInt(faults.size()));
      Random own = new Random(random.nextLong());
      // Most end before any timeout does; some outlast the lease, or the store's timeout too.
      int millis =
          own.nextInt(100, List.of(2_000, 6_000, 6_000, 13_000, 25_000).get(own.nextInt(5)));
      int start = own.nextInt(2_000);
      Schedule.Task blow =
          () -> striker.strike(fault, victims(fault.aim(), own), own, schedule.after(millis));
      all.add(begun.thenCompose(it -> schedule.after(start, blow)));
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
        schedule.after(0, () -> striker.strike(Fault.SLOW_DISK, cluster.keepers(), disks, end)),
        schedule.after(0, () -> striker.strike(Fault.STUTTER, masters(), pauses, end)));
  }

  /** Now and then, makes the disk of one member of several slow for two to four whole rounds. */
  private void limp() {
    if (rounds < limpsUntilRound) {
      return;
    }
    endLimp();
    List<Machine> keepers = cluster.keepers();
    if (random.nextInt(4) == 0 && keepers.size() > 1) {
      limpsUntilRound = rounds + random.nextInt(2, 5);
      limpEnd = new CompletableFuture<>();
      Machine one = keepers.get(random.nextInt(keepers.size()));
      limp = striker.beside(Fault.SLOW_DISK, List.of(one), random.nextLong(), limpEnd);
    }
  }

  /** Heals the one fault that outlasts rounds. */
  void endLimp() {
    limpEnd.complete(null);
    limp.join();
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
