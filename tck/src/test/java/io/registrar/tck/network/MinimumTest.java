package io.registrar.tck.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MinimumTest {
  private final Minimum minimum = new Minimum(product(), new Random(1));

  @Test
  void fewTrialsCoverEveryItemOfEveryList() {
    List<Combination> least = minimum.missing();

    assertThat(least).hasSizeLessThan(45);
    assertThat(least).extracting(Combination::call).containsAll(SpiCall.COMMIT.to(SpiCall.CONFIRM));
    assertThat(least).extracting(Combination::fault).contains(Fate.values());
    assertThat(least).extracting(Combination::interference).contains(Interference.values());
    assertThat(least)
        .extracting(Combination::state)
        .contains(StartState.CONNECTIONS_CUT, StartState.UNKNOWN_ARRIVED);

    least.forEach(it -> minimum.note(it, new Passed(Result.INJECTED, 3)));
    assertThat(minimum.missing()).isEmpty();
  }

  @Test
  void starvedTrialsNeverLowerIt() {
    List<Combination> least = minimum.missing();
    for (int round = 0; round < 10; round++) {
      least.forEach(it -> minimum.note(it, new Passed(Result.STARVED, 0)));
    }

    assertThat(minimum.missing()).extracting(Combination::fault).contains(Fate.values());
  }

  @Test
  void aMissedTrialIsRepeatedUntilItsExchangeProvesNotToExist() {
    Combination race =
        minimum.missing().stream().filter(it -> it.exchange().number() == 3).findFirst().get();

    minimum.note(race, new Passed(Result.MISSED, 2));
    assertThat(minimum.missing()).contains(race);

    minimum.note(race, new Passed(Result.MISSED, 2));
    assertThat(minimum.missing())
        .doesNotContain(race)
        .extracting(Combination::fault)
        .contains(race.fault());
  }

  @Test
  void aTrialThatFailedUnderLoadMustItselfBeRepeated() {
    List<Combination> least = minimum.missing();
    least.forEach(it -> minimum.note(it, new Passed(Result.INJECTED, 3)));

    minimum.note(least.get(0), new Passed(Result.EXCUSED, 0));

    assertThat(minimum.missing()).containsExactly(least.get(0));
  }

  private static List<Combination> product() {
    List<Combination> product = new ArrayList<>();
    for (SpiCall call : SpiCall.COMMIT.to(SpiCall.CONFIRM)) {
      for (StartState state : StartState.values()) {
        for (int number = 1; number <= 3 && state.fits(call); number++) {
          for (Fate fault : Fate.values()) {
            for (Interference interference : Interference.values()) {
              product.add(
                  new Combination(call, state, new Exchange(number, 3, 0), fault, interference));
            }
          }
        }
      }
    }
    return product.stream().filter(Combination::makesSense).toList();
  }
}
