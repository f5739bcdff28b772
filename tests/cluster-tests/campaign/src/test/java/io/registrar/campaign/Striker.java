package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Carries out faults, and spares the machines that must not meet them.
 *
 * @param faults those that the campaign was asked for
 * @param elder never ended by a fault, so that growth would show in its process; none in a short
 *     campaign
 * @param struck counts the faults
 */
record Striker(
    Cluster cluster,
    Schedule schedule,
    List<Fault> faults,
    Supplier<Optional<Machine>> elder,
    AtomicInteger struck) {
  /** Blocks until the fault is healed. */
  void strike(Fault fault, List<Machine> aimedAt, Random own, CompletableFuture<?> end)
      throws Exception {
    List<Machine> victims = new ArrayList<>(aimedAt);
    if (fault.endsProcesses()) {
      elder.get().ifPresent(victims::remove);
    }
    if (fault.isDiskError() && !cluster.site().serversBearDiskErrors()) {
      victims.removeAll(cluster.site().servers());
    }
    struck.incrementAndGet();
    schedule.note(fault + " begins at " + victims);
    fault.strike(new Blow(cluster, victims, own, end, schedule::note));
    schedule.note(fault + " is healed at " + victims);
  }

  /** Begins a fault that accompanies others, unless the campaign was asked to leave it out. */
  CompletableFuture<Void> beside(
      Fault fault, List<Machine> victims, long seed, CompletableFuture<?> end) {
    return victims.isEmpty() || !faults.contains(fault)
        ? CompletableFuture.completedFuture(null)
        : schedule.after(0, () -> strike(fault, victims, new Random(seed), end));
  }
}
