package io.registrar.tck.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.network.FaultTrial.Course;
import io.registrar.tck.network.FaultTrial.Passed;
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
    assertThat(least).extracting(Combination::fate).contains(Fate.values());
    assertThat(least).extracting(Combination::meanwhile).contains(Meanwhile.values());
    assertThat(least)
        .extracting(Combination::situation)
        .contains(Situation.CONNECTIONS_CUT, Situation.UNKNOWN_ARRIVED);

    least.forEach(it -> minimum.note(it, new Passed(Course.STRUCK, 3)));
    assertThat(minimum.missing()).isEmpty();
  }

  @Test
  void starvedTrialsNeverLowerIt() {
    List<Combination> least = minimum.missing();
    for (int round = 0; round < 10; round++) {
      least.forEach(it -> minimum.note(it, new Passed(Course.STARVED, 0)));
    }

    assertThat(minimum.missing()).extracting(Combination::fate).contains(Fate.values());
  }

  @Test
  void aMissedTrialIsRepeatedUntilItsExchangeProvesNotToExist() {
    Combination race =
        minimum.missing().stream().filter(it -> it.exchange().number() == 3).findFirst().get();

    minimum.note(race, new Passed(Course.MISSED, 2));
    assertThat(minimum.missing()).contains(race);

    minimum.note(race, new Passed(Course.MISSED, 2));
    assertThat(minimum.missing())
        .doesNotContain(race)
        .extracting(Combination::fate)
        .contains(race.fate());
  }

  @Test
  void aTrialThatFailedUnderLoadMustItselfBeRepeated() {
    List<Combination> least = minimum.missing();
    least.forEach(it -> minimum.note(it, new Passed(Course.STRUCK, 3)));

    minimum.note(least.get(0), new Passed(Course.EXCUSED, 0));

    assertThat(minimum.missing()).containsExactly(least.get(0));
  }

  private static List<Combination> product() {
    List<Combination> product = new ArrayList<>();
    for (SpiCall call : SpiCall.COMMIT.to(SpiCall.CONFIRM)) {
      for (Situation state : Situation.values()) {
        for (int number = 1; number <= 3 && state.fits(call); number++) {
          for (Fate fate : Fate.values()) {
            for (Meanwhile meanwhile : Meanwhile.values()) {
              product.add(
                  new Combination(call, state, new Exchange(number, 3, 0), fate, meanwhile));
            }
          }
        }
      }
    }
    return product.stream().filter(Combination::makesSense).toList();
  }
}
