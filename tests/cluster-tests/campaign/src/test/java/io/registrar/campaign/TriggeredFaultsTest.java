package io.registrar.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.campaign.cluster.Engine;
import io.registrar.campaign.cluster.Moment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TriggeredFaultsTest {
  private static final List<Fault> ALL = List.of(Fault.values());

  @Test
  void aSeedRepeatsThePlan() {
    assertThat(plan(Engine.LOG, ALL, 1, 50))
        .isEqualTo(plan(Engine.LOG, ALL, 1, 50))
        .isNotEqualTo(plan(Engine.LOG, ALL, 2, 50));
  }

  @Test
  void thirteenShortRoundsHaveEveryMomentWhateverTheSeed() {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(Stream.generate(new TriggeredFaults(Engine.LOG, ALL, seed)::nextSharp).limit(13))
          .extracting(TriggeredFault::moment)
          .contains(Moment.values());
    }
  }

  @Test
  void theFirstLooksForALostWriteWhateverTheSeed() {
    for (long seed = 0; seed < 100; seed++) {
      assertThat(new TriggeredFaults(Engine.LOG, ALL, seed).nextSharp().fault())
          .isEqualTo(Fault.FADING_POWER);
    }
  }

  @Test
  void onlyTheLogWaitsForSnapshots() {
    assertThat(plan(Engine.POSTGRESQL, ALL, 1, 200)).noneMatch(it -> it.moment().isOfSnapshot());
  }

  @Test
  void onlyTheFaultsThatWereAskedForCome() {
    assertThat(plan(Engine.LOG, List.of(Fault.RESETS), 1, 50))
        .allMatch(it -> it.fault() == Fault.RESETS);
    assertThat(new TriggeredFaults(Engine.LOG, List.of(Fault.RESETS), 1).hasSharp()).isFalse();
  }

  private static List<TriggeredFault> plan(
      Engine engine, List<Fault> faults, long seed, int rounds) {
    return Stream.generate(new TriggeredFaults(engine, faults, seed)::next).limit(rounds).toList();
  }
}
