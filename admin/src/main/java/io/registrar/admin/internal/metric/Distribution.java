package io.registrar.admin.internal.metric;

import java.util.LinkedHashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * The distribution of values over the last day, in the form of Apache Mesos timers: the last value
 * under the metric's name, and below it the count, extremes and percentiles, to three significant
 * digits. The window slides by the hour. Thread-safe.
 */
final class Distribution {
  private static final int HOURS = 24;
  private static final long HOUR_NANOS = 3_600_000_000_000L;
  private static final int DIGITS = 3;
  private static final Map<String, Double> PERCENTILES = new LinkedHashMap<>();

  static {
    PERCENTILES.put("/p50", 50.0);
    PERCENTILES.put("/p90", 90.0);
    PERCENTILES.put("/p95", 95.0);
    PERCENTILES.put("/p99", 99.0);
    PERCENTILES.put("/p999", 99.9);
    PERCENTILES.put("/p9999", 99.99);
  }

  private final double unit;
  private final Histogram[] hours = new Histogram[HOURS];
  private long hour = System.nanoTime() / HOUR_NANOS;
  private long last;

  /**
   * @param unit recorded units per reported unit
   */
  Distribution(double unit) {
    this.unit = unit;
    for (int i = 0; i < HOURS; i++) {
      hours[i] = new Histogram(DIGITS);
    }
  }

  synchronized void record(long value) {
    current().recordValue(value);
    last = value;
  }

  synchronized void writeTo(String name, Map<String, Number> metrics) {
    current();
    Histogram day = new Histogram(DIGITS);
    for (Histogram one : hours) {
      day.add(one);
    }
    metrics.put(name, last / unit);
    metrics.put(name + "/count", day.getTotalCount());
    metrics.put(name + "/max", day.getMaxValue() / unit);
    metrics.put(name + "/min", day.getTotalCount() == 0 ? 0 : day.getMinValue() / unit);
    PERCENTILES.forEach(
        (suffix, percentile) ->
            metrics.put(name + suffix, day.getValueAtPercentile(percentile) / unit));
  }

  /** Resets the expired histograms and returns the one for the current hour. */
  private Histogram current() {
    long now = System.nanoTime() / HOUR_NANOS;
    for (long passed = Math.max(hour, now - HOURS) + 1; passed <= now; passed++) {
      hours[Math.floorMod(passed, HOURS)].reset();
    }
    hour = now;
    return hours[Math.floorMod(now, HOURS)];
  }
}
