package io.registrar.log.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The protocol core under simulated faults. */
class SimulationTest {
  private static final long SEEDS = ThisRun.cases(20, 2_000);
  private static final Set<FaultClass> ALL = FaultClass.all();

  @Search
  @Test
  void noSeedBreaksAnInvariant() {
    simulate(ThisRun.seed(1), SEEDS);
  }

  @Test
  @Tag("slow")
  void norDoTheNextSeeds() {
    simulate(ThisRun.seed(1) + SEEDS, 180);
  }

  private static void simulate(long first, long seeds) {
    Campaign campaign = new Campaign(first, seeds, ALL, Long.MAX_VALUE);
    campaign.run(2, () -> {});
    System.out.println(campaign.figures("all").text());
    assertThat(campaign.failures()).isEmpty();
  }

  @Test
  @Search
  void withoutFaultsEverySizeOfEnsembleWorks() {
    for (long seed = 1; seed <= ThisRun.cases(5, 30); seed++) {
      Result result = Simulation.run(seed, Set.of());
      assertThat(result.violation()).as("seed %d", seed).isEmpty();
    }
  }

  @Test
  @Search
  void i21TheSameSeedGivesTheSameTrace() {
    for (long seed = 1; seed <= ThisRun.cases(2, 20); seed++) {
      String first = Simulation.run(seed, ALL).hash();
      assertThat(Simulation.run(seed, ALL).hash()).as("seed %d", seed).isEqualTo(first);
    }
  }

  @Test
  @Search
  void aReplayOfAllDecisionsGivesTheSameTraceAsItsSeed() {
    for (long seed = 1; seed <= ThisRun.cases(2, 20); seed++) {
      Result drawn = Simulation.run(seed, ALL);
      Replay replay =
          Replay.parse(new Replay(seed, ALL, drawn.decisions()).text().lines().toList());
      assertThat(replay.run(0).hash()).as("seed %d", seed).isEqualTo(drawn.hash());
    }
  }

  @Test
  void anotherSeedGivesAnotherTrace() {
    assertThat(Simulation.run(1, ALL).hash()).isNotEqualTo(Simulation.run(2, ALL).hash());
  }
}
