package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Measurements;
import io.registrar.benchmark.harness.Trial;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Times every interface on a small registry and on a large one, to find what grows with its size.
 */
final class WideScenario {
  private static final int SMALL = 1_000;
  private static final double TURN_SECONDS = 0.25;

  private final Map<String, Double> seconds = new LinkedHashMap<>();

  private WideScenario() {}

  /** The large registry has three times {@code --records} of each shape. */
  static void run(Trial trial) throws Exception {
    int size = 3 * trial.options().records;
    trial.report("records", size);
    new WideLibrary(new WideScenario(), SMALL).run(trial.directory().resolve("warm-up"));
    WideScenario small = measure(trial, "small", SMALL);
    WideScenario large = measure(trial, "large", size);
    for (Map.Entry<String, Double> one : large.seconds.entrySet()) {
      String name = one.getKey();
      trial.report(
          name,
          one.getValue() * (name.startsWith("verb-") ? 1 : name.startsWith("route-") ? 1e3 : 1e6));
      trial.report(name + "-growth", one.getValue() / small.seconds.getOrDefault(name, Double.NaN));
    }
  }

  private static WideScenario measure(Trial trial, String name, int size) throws Exception {
    WideScenario times = new WideScenario();
    new WideLibrary(times, size).run(trial.directory().resolve(name));
    new WideOperator(times, trial.directory().resolve(name)).run();
    return times;
  }

  /** Takes the mean over a turn, after another turn to warm up. */
  void repeat(String name, Callable<?> work) throws Exception {
    for (int turn = 0; turn < 2; turn++) {
      long start = System.nanoTime();
      long count = 0;
      do {
        work.call();
        count++;
      } while (Measurements.secondsSince(start) < TURN_SECONDS);
      seconds.put(name, Measurements.secondsSince(start) / count);
    }
  }

  void once(String name, Callable<?> work) throws Exception {
    long start = System.nanoTime();
    work.call();
    seconds.put(name, Measurements.secondsSince(start));
  }
}
