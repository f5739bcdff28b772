package io.registrar.tck.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.history.BatchKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CoveringOrderTest {
  /**
   * Three small calls, of three exchanges each, and six kinds of fault with a rival, four without.
   */
  private static final int RACES = 3 * 3 * (6 + 4);

  private final List<Combination> product = new ArrayList<>();

  CoveringOrderTest() {
    for (SpiCall call : SpiCall.COMMIT.to(SpiCall.CONFIRM)) {
      for (int number = 1; number <= 3; number++) {
        for (Fate fault : Fate.values()) {
          for (Interference interference : Interference.values()) {
            product.add(
                new Combination(
                    call, StartState.USUAL, new Exchange(number, 3, 0), fault, interference));
          }
        }
      }
    }
  }

  @Test
  void theOrderIsOfTheWholeProductAndFollowsTheSeed() {
    List<Combination> order = CoveringOrder.of(product, new Random(1));
    assertThat(order).hasSameSizeAs(product).isEqualTo(CoveringOrder.of(product, new Random(1)));
    assertThat(new HashSet<>(order)).isEqualTo(new HashSet<>(product));
    assertThat(order).isNotEqualTo(CoveringOrder.of(product, new Random(2)));
  }

  @Test
  void everyPairFollowsTheRaces() {
    List<Combination> order = CoveringOrder.of(product, new Random(1));

    int pairs = Fate.values().length * Interference.values().length;
    assertThat(
            order.stream()
                .limit(pairs + 35L + RACES)
                .map(it -> List.of(it.fault(), it.interference()))
                .distinct())
        .hasSize(pairs);
  }

  @Test
  void everyExchangeOfASmallCallMeetsARivalBeforeThePairs() {
    List<Combination> order = CoveringOrder.of(product, new Random(1));
    assertThat(
            order.stream()
                .limit(RACES)
                .filter(it -> it.interference() == Interference.RIVAL_COMMITS)
                .filter(it -> it.call().size() == BatchKind.SMALL)
                .filter(it -> it.fault().aftermath == Fate.Aftermath.OUTAGE)
                .map(it -> List.of(it.call(), it.exchange()))
                .distinct())
        .hasSize(3 * 3);
  }

  @Test
  void aSampleOfExchangesKeepsBothEnds() {
    assertThat(Exchange.sample(3, 8, new Random(1))).containsExactly(1, 2, 3);
    assertThat(Exchange.sample(50, 8, new Random(1))).hasSize(8).contains(1, 49, 50);
  }
}
