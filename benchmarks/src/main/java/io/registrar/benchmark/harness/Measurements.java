package io.registrar.benchmark.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Repeated measurements of one quantity. */
public final class Measurements {
  private final List<Double> values = new ArrayList<>();

  public static double secondsSince(long nanoTime) {
    return (System.nanoTime() - nanoTime) / 1e9;
  }

  public void add(double value) {
    values.add(value);
  }

  public double median() {
    Collections.sort(values);
    return values.get(values.size() / 2);
  }
}
