package io.registrar.internal.registrar.expiry;

import static io.registrar.internal.registrar.expiry.Seeds.forEachSeed;
import static io.registrar.internal.registrar.expiry.Seeds.pick;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.expiry.ExpirySimulation.Clocks;
import io.registrar.internal.registrar.expiry.ExpirySimulation.End;
import io.registrar.internal.registrar.expiry.ExpirySimulation.Term;
import io.registrar.internal.registrar.expiry.ExpirySimulation.With;
import io.registrar.internal.registrar.expiry.WorkersInTurn.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Rules 5 and 6 under any combination of faults. {@link LeasePromise} judges each loss of a living
 * lease, and {@link LeaseDeadline} each dead lease.
 */
@Tag("release")
class CombinedFaultsTest {
  @Test
  void noCombinationBreaksThePromiseOrTheBound() {
    List<Integer> kept = new ArrayList<>();
    List<Integer> lost = new ArrayList<>();
    forEachSeed(
        150,
        random -> {
          LeasePromise promise = history(random);
          kept.add(promise.keptOnlyByTheExtension);
          lost.add(promise.lost);
        });
    assertThat(kept.stream().filter(renewals -> renewals > 0).count())
        .as("histories that needed the extension, and met its conditions")
        .isGreaterThanOrEqualTo(kept.size() / 10 * 2);
    assertThat(lost.stream().filter(leases -> leases == 0).count())
        .as("histories in which no loss had to be excused")
        .isGreaterThanOrEqualTo(lost.size() / 10 * 6);
  }

  static LeasePromise history(Random random) {
    With[] faults =
        Stream.of(With.BURSTS, With.MASS_DEATH, With.STALLS, With.HICCUPS)
            .filter(any -> random.nextInt(3) == 0)
            .toArray(With[]::new);
    long retention = random.nextLong(4, random.nextInt(4) == 0 ? 41 : 9);
    long grace = random.nextLong(4, random.nextBoolean() ? 6 : 16);
    var world = ExpirySimulation.ofLeases(random, retention, grace, faults);
    world.renewInTurn(Shape.ofTurns(random.nextInt(1, 19), random));
    if (random.nextInt(3) > 0) {
      world.inEachTerm(SimulatedStalls::changingQueue);
    }
    Clocks clocks = pick(random, List.of(Clocks.ONE_RIGHT, Clocks.TWO_RIGHT));
    for (int terms = random.nextInt(1, 3); terms > 0; terms--) {
      End end = pick(random, List.of(End.values()));
      long commit = random.nextLong(1, pick(random, List.of(6, 50, 200)));
      world.lead(new Term(random.nextLong(90_000), clocks, end, commit, 0, () -> {}));
      world.pause(random.nextLong(pick(random, List.of(50, 5_000, 600_000))));
    }
    return world.promise;
  }

  /** The manual's lease. Under a queue of 2 s, the eight turns take longer than its grace. */
  @ParameterizedTest
  @CsvSource({"200, 0", "400, 0", "800, 0", "2000, 0", "800, 3000", "2000, 3000", "2000, 10000"})
  void eightLeasesInTurnOutlastAQueueWithATakeoverAndAnOutage(long queue, long downtime) {
    var world = ExpirySimulation.ofLeases(new Random(1), 5, 10);
    world.renewInTurn(new Shape(5, 8, 5));
    world.inEachTerm(stalls -> stalls.queue(queue, 50, 90_000));
    world.inEachTerm(stalls -> stalls.time().after(30_000, () -> stalls.outage(downtime)));
    for (int term = 0; term < 2; term++) {
      world.lead(new Term(70_000, Clocks.TWO_RIGHT, End.KILLED, 5, 0, () -> {}));
      world.pause(downtime);
    }
    assertThat(world.promise.lost).isZero();
    assertThat(world.oracle.expired(SimulatedWorkers.KIND)).as("dead leases").isPositive();
  }
}
