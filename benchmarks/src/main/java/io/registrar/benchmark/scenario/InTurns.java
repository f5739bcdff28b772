package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.Trial;
import java.util.List;
import java.util.concurrent.Callable;

/** Two measurements in one process, in blocks of four turns: ABBA, then BAAB. */
final class InTurns {
  private static final int BLOCKS = 7;

  /**
   * @param turn measures once
   */
  record Figure(String name, Callable<Double> turn) {}

  private InTurns() {}

  /** Reports each figure's median, and the median of the blocks' ratios of one over the other. */
  static void compare(Trial trial, String ratio, Figure one, Figure other) throws Exception {
    List<Figure> figures = List.of(one, other);
    List<Measurements> values = List.of(new Measurements(), new Measurements());
    Measurements ratios = new Measurements();
    for (int block = 0; block < BLOCKS; block++) {
      double[] sums = new double[2];
      for (int turn : new int[] {0, 1, 1, 0}) {
        int side = (turn + block) % 2;
        double value = figures.get(side).turn().call();
        values.get(side).add(value);
        sums[side] += value;
      }
      ratios.add(sums[0] / sums[1]);
    }
    trial.report(one.name(), values.get(0).median());
    trial.report(other.name(), values.get(1).median());
    trial.report(ratio, ratios.median());
  }
}
