package io.registrar.benchmark.turns;

import io.registrar.benchmark.harness.FileTree;
import io.registrar.benchmark.harness.ProcFiles;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The schedule of a comparison.
 *
 * @param rounds how often all sides start afresh. A JVM keeps its luck with the compiler and its
 *     memory for life, so more turns of the same processes do not average that out.
 * @param blocks in each round, for each number of callers
 * @param warmUpSeconds of each side, in each round
 * @param settleSeconds how much longer a side may warm up, until its JIT compilers rest
 */
public record Turns(
    List<Integer> callers,
    int records,
    int rounds,
    int blocks,
    double turnSeconds,
    double warmUpSeconds,
    double settleSeconds) {
  private static final double WARM_UP_TURN_SECONDS = 2;

  /** The share of one processor below which all compilers of a side count as resting. */
  private static final double RESTING_SHARE = 0.05;

  /** Reports the figures of {@link Tally}, each as {@code SIDE-FIGURE} and its callers. */
  public void run(Trial trial, List<Side> sides) throws IOException, InterruptedException {
    Map<Integer, List<Block>> taken = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      Path directory = trial.directory().resolve("round-" + round);
      List<RunningSide> running = start(sides, round, directory, trial.options().roundTripMillis);
      warmUp(running, round);
      for (RunningSide side : running) {
        settle(side);
      }
      for (int count : callers) {
        taken.computeIfAbsent(count, it -> new ArrayList<>()).addAll(take(running, round, count));
      }
      Subprocess.stopAll();
      FileTree.delete(directory);
    }
    for (Map.Entry<Integer, List<Block>> row : taken.entrySet()) {
      for (int side = 0; side < sides.size(); side++) {
        for (Map.Entry<String, Double> it : new Tally(row.getValue()).figures(side).entrySet()) {
          trial.report(sides.get(side).name() + "-" + it.getKey() + row.getKey(), it.getValue());
        }
      }
    }
  }

  private List<RunningSide> start(
      List<Side> sides, int round, Path directory, double roundTripMillis)
      throws IOException, InterruptedException {
    List<RunningSide> running = new ArrayList<>();
    for (int index : Block.order(sides.size(), round)) {
      Side side = sides.get(index);
      running.add(
          RunningSide.start(side, directory.resolve("side-" + index), records, roundTripMillis));
    }
    Collections.rotate(running, round); // back into the order of the sides
    return running;
  }

  /** In turns too, and with every number of callers, so that no side or path is colder. */
  private void warmUp(List<RunningSide> running, int round)
      throws IOException, InterruptedException {
    int passes = (int) Math.ceil(warmUpSeconds / WARM_UP_TURN_SECONDS / callers.size());
    for (int pass = 0; pass < passes; pass++) {
      for (int count : callers) {
        for (int side : Block.order(running.size(), round + pass)) {
          running.get(side).take(count, warmUpSeconds / passes / callers.size());
        }
      }
    }
  }

  private void settle(RunningSide running) throws IOException, InterruptedException {
    double pass = WARM_UP_TURN_SECONDS * callers.size();
    for (double spent = pass; spent <= settleSeconds; spent += pass) {
      double before = running.compilerSeconds();
      for (int count : callers) {
        running.take(count, WARM_UP_TURN_SECONDS);
      }
      double share = (running.compilerSeconds() - before) / pass;
      System.err.printf(
          Locale.ROOT,
          "warm-up, %s: the compilers take %.2f of a processor%n",
          running.side().name(),
          share);
      if (share < RESTING_SHARE) {
        return;
      }
    }
  }

  private List<Block> take(List<RunningSide> running, int round, int count)
      throws IOException, InterruptedException {
    // Not counted: connections open, and batches find their size.
    for (int side : Block.order(running.size(), round)) {
      running.get(side).take(count, Math.min(turnSeconds / 2, WARM_UP_TURN_SECONDS));
    }
    List<Block> taken = new ArrayList<>();
    for (int i = 0; i < blocks; i++) {
      List<Integer> order = Block.order(running.size(), round + i);
      taken.add(Block.take(round, order, side -> logged(running.get(side), round, count)));
    }
    return taken;
  }

  private Turn logged(RunningSide running, int round, int count)
      throws IOException, InterruptedException {
    Turn turn = running.take(count, turnSeconds);
    System.err.printf(
        Locale.ROOT,
        "round %d of %d, %d callers, %s: %.0f writes/s, %.1f us each, at a load of %s%n",
        round + 1,
        rounds,
        count,
        running.side().name(),
        turn.rate(),
        turn.processorMicrosPerWrite(),
        ProcFiles.load());
    return turn;
  }
}
