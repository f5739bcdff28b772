package io.registrar.admin.internal.metric;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** A registrar's activity since the last sample. One thread samples; any thread may record. */
final class RecentWork {
  private static final int DIGITS = 2;
  private static final double NANOS_PER_MILLI = 1e6;

  private final Recorder commits = new Recorder(DIGITS);
  private final LongAdder operations = new LongAdder();

  void answered(int times) {
    operations.add(times);
  }

  void committed(Duration took) {
    commits.recordValue(Math.min(took.toNanos(), TimeUnit.HOURS.toNanos(1)));
  }

  /**
   * Returns and resets the activity.
   *
   * @param since the time since the previous call
   */
  Work take(Duration since) {
    Histogram took = commits.getIntervalHistogram();
    return new Work(
        operations.sumThenReset() * 1e9 / Math.max(1, since.toNanos()),
        took.getTotalCount() == 0
            ? Optional.empty()
            : Optional.of(
                new Work.Commits(
                    took.getValueAtPercentile(50) / NANOS_PER_MILLI,
                    took.getValueAtPercentile(99) / NANOS_PER_MILLI)));
  }
}
