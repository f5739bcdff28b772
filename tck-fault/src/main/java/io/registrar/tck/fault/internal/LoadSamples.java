package io.registrar.tck.fault.internal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What a probe has seen of the machine in the last minute, and whether that starves a test. */
final class LoadSamples {
  static final long PERIOD_NANOS = 100_000_000;

  private static final long SECOND = 1_000_000_000;

  /** The kit's longest limits are shorter, so an earlier stall cannot have caused a failure. */
  private static final long KEPT_NANOS = 60 * SECOND;

  /** Fewer samples than this say little. */
  private static final long LEAST_NANOS = 2 * SECOND;

  /** Runnable threads for each processor. The kit's own work reaches about half of it. */
  private static final double CROWDED = 8;

  private record Sample(long at, long late, double crowd) {}

  private final Deque<Sample> samples = new ArrayDeque<>();
  private long last;
  private long lostSoFar;

  LoadSamples(long now) {
    last = now;
  }

  /** The probe has woken, and found this many runnable threads for each processor. */
  synchronized void add(long now, double crowd) {
    samples.add(new Sample(now, lateAt(now), crowd));
    lostSoFar += lateAt(now);
    last = now;
    samples.removeIf(sample -> now - sample.at() > KEPT_NANOS);
  }

  /** Returns the probe's total stall time, including a stall in progress. */
  synchronized long lostUntil(long now) {
    return lostSoFar + lateAt(now);
  }

  /** How the machine starved its threads between two moments; empty if it did not. */
  synchronized Optional<String> starvation(long began, long now) {
    long span = Math.min(KEPT_NANOS, Math.max(LEAST_NANOS, now - began));
    List<Sample> recent = samples.stream().filter(sample -> now - sample.at() <= span).toList();
    // After a stall, the caller may run before the probe does.
    long longest = Math.max(lateAt(now), recent.stream().mapToLong(Sample::late).max().orElse(0));
    long lost = lateAt(now) + recent.stream().mapToLong(Sample::late).sum();
    double crowd = recent.stream().mapToDouble(Sample::crowd).average().orElse(0);
    if (longest >= SECOND || lost >= span / 4) {
      return words(
          "this process stood still for %,d of %,d ms", lost / 1_000_000, span / 1_000_000);
    }
    return crowd < CROWDED
        ? Optional.empty()
        : words("%.0f threads competed for each processor", crowd);
  }

  private long lateAt(long now) {
    return Math.max(0, now - last - PERIOD_NANOS);
  }

  private static Optional<String> words(String format, Object... numbers) {
    return Optional.of(String.format(Locale.ROOT, format, numbers));
  }
}
