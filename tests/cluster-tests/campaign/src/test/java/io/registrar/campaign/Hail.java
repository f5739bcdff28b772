package io.registrar.campaign;

import io.registrar.campaign.cluster.Machine;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * Short faults, one straight after another. Links, disks and processes each have a series of their
 * own, and the three overlap.
 *
 * @param series the faults of each
 * @param longestMillis of one fault
 */
record Hail(List<List<Fault>> series, int longestMillis) {
  private static final List<Fault> OF_LINKS =
      List.of(
          Fault.SILENCE, Fault.SILENCE, Fault.OUTAGE, Fault.RESETS, Fault.DEAFNESS, Fault.DELAY);

  /** Ends no process, because a restart takes as long as twenty of these faults. */
  static final Hail LIGHT =
      new Hail(
          List.of(OF_LINKS, List.of(Fault.SLOW_DISK, Fault.HUNG_DISK), List.of(Fault.PAUSE)), 400);

  /** Many of its faults outlast the log's election timeout. */
  static final Hail HEAVY =
      new Hail(
          List.of(
              OF_LINKS,
              List.of(Fault.SLOW_DISK, Fault.CRAWLING_DISK, Fault.HUNG_DISK),
              List.of(Fault.PAUSE, Fault.PAUSE, Fault.STUTTER, Fault.STUTTER, Fault.KILL)),
          2_500);

  boolean hasAnyOf(List<Fault> faults) {
    return series.stream().flatMap(List::stream).anyMatch(faults::contains);
  }

  /** Each fault strikes one of these machines. Completes when all are healed after the end. */
  CompletableFuture<Void> fall(
      Striker striker, List<Machine> among, Random random, CompletableFuture<?> end) {
    return CompletableFuture.allOf(
        series.stream()
            .map(all -> all.stream().filter(striker.faults()::contains).toList())
            .filter(faults -> !faults.isEmpty())
            .map(faults -> series(striker, faults, among, new Random(random.nextLong()), end))
            .toArray(CompletableFuture[]::new));
  }

  private CompletableFuture<Void> series(
      Striker striker,
      List<Fault> faults,
      List<Machine> among,
      Random random,
      CompletableFuture<?> end) {
    Schedule schedule = striker.schedule();
    Deck<Fault> deck = new Deck<>(faults, random);
    return schedule.until(
        end,
        0,
        () -> {
          List<Machine> victim = List.of(among.get(random.nextInt(among.size())));
          Random own = new Random(random.nextLong());
          CompletableFuture<Void> over = schedule.after(random.nextInt(50, longestMillis));
          striker.strike(deck.draw(), victim, own, CompletableFuture.anyOf(over, end));
          // Without a lull, one series would hide the others.
          CompletableFuture.anyOf(schedule.after(random.nextInt(longestMillis)), end).join();
        });
  }
}
