package io.registrar.benchmark.harness;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Finds the stalls in a run at a fixed rate, so that they can be matched with other logs. */
final class StallLog {
  private static final double LEAST_MILLIS = 15;

  /** A run of consecutive slow writes: when the first was due, and the longest wait. */
  record Stall(Instant at, double millis, int writes) {
    @Override
    public String toString() {
      return String.format(Locale.ROOT, "stall at %s: %.0f ms, %d writes", at, millis, writes);
    }
  }

  private StallLog() {}

  /**
   * @param millis the latency of each write, in the order in which they were due
   */
  static List<Stall> in(double[] millis, Instant began, int rate) {
    List<Stall> stalls = new ArrayList<>();
    for (int next = 0; next < millis.length; next++) {
      int first = next;
      double longest = 0;
      for (; next < millis.length && millis[next] >= LEAST_MILLIS; next++) {
        longest = Math.max(longest, millis[next]);
      }
      if (next > first) {
        stalls.add(
            new Stall(began.plusNanos(first * 1_000_000_000L / rate), longest, next - first));
      }
    }
    return stalls;
  }
}
