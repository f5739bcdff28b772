package io.registrar.benchmark.harness;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** Percentiles of latency. Each is the median of several runs, so that one stall sets none. */
public final class Latencies {
  public static final int RUNS = 3;

  private final Map<String, Measurements> figures = new LinkedHashMap<>();

  /** Adds one run of the work with this name. */
  public void add(String name, double[] millis) {
    Arrays.sort(millis);
    figure("median" + name).add(millis[millis.length / 2]);
    figure("tail" + name).add(millis[(int) (millis.length * 0.99)]);
  }

  public void report(Trial trial) throws Exception {
    for (var figure : figures.entrySet()) {
      trial.report(figure.getKey(), figure.getValue().median());
    }
  }

  private Measurements figure(String name) {
    return figures.computeIfAbsent(name, first -> new Measurements());
  }
}
