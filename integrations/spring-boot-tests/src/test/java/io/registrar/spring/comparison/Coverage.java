package io.registrar.spring.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spring.comparison.Dimension.CorsOrigin;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Shows that a run has proved something: two refusals are alike too. */
final class Coverage {
  /** From so many samples on, a value is not missed by chance. */
  static final int ENOUGH = 1_000;

  private final Set<String> drawn = new HashSet<>();
  private final Set<String> served = new HashSet<>();
  private final Map<Integer, Integer> refusals = new TreeMap<>();
  private int all;
  private int reached;

  void add(Comparison comparison) {
    all++;
    comparison.sample().values().forEach((dimension, value) -> drawn.add(name(dimension, value)));
    if (comparison.isRefusal()) {
      refusals.merge(comparison.forwarded().reply().status(), 1, Integer::sum);
    } else if (!comparison.forwarded().calls().isEmpty()) {
      reached++;
      comparison
          .sample()
          .values()
          .forEach((dimension, value) -> served.add(name(dimension, value)));
    }
  }

  void assertBroad() {
    if (all < ENOUGH) {
      return;
    }
    for (Dimension<?> dimension : Dimension.ALL) {
      for (Enum<?> value : dimension.values()) {
        assertThat(drawn).as("drawn").contains(name(dimension, value));
        boolean turnedAway =
            value.equals(CorsOrigin.STRANGER)
                || (value instanceof Login login && !login.reachesController());
        assertThat(served.contains(name(dimension, value)))
            .as("whether a request with %s reached the controller", name(dimension, value))
            .isEqualTo(!turnedAway);
      }
    }
    assertThat(reached).as("requests that reached the controller").isGreaterThan(all * 2 / 5);
    assertThat(refusals).as("refusals by status").containsKey(413);
  }

  private static String name(Dimension<?> dimension, Enum<?> value) {
    return dimension.name() + "=" + value;
  }

  @Override
  public String toString() {
    return all + " requests, of which " + reached + " reached the controller; refused: " + refusals;
  }
}
