package io.registrar.admin.internal.metric;

import io.registrar.RegistrarObserver;
import java.time.Duration;
import java.util.Map;

/**
 * The statistics of a registrar that a Micrometer registry does not keep: the percentiles and rates
 * of Apache Mesos's JSON, and the console's. Thread-safe.
 */
public final class RegistrarMetrics implements RegistrarObserver {
  private static final double NANOS_PER_MILLI = 1e6;

  private final Distribution stores = new Distribution(NANOS_PER_MILLI);
  private final Distribution batches = new Distribution(1);
  private final RecentRate rate = new RecentRate();
  private final RecentWork recent = new RecentWork();
  private volatile Duration fetch = Duration.ZERO;

  @Override
  public void recovered(Duration took, long records, long bytes) {
    fetch = took;
  }

  @Override
  public void answered(BatchReport report) {
    rate.add(report.operations());
    recent.answered(report.operations());
    report
        .store()
        .ifPresent(
            took -> {
              stores.record(took.toNanos());
              recent.committed(took);
              batches.record(report.operations());
            });
  }

  /**
   * Returns and resets the recent activity. Supports only one consumer.
   *
   * @param since the time since the previous call
   */
  public Work takeRecent(Duration since) {
    return recent.take(since);
  }

  /** Puts every metric under {@code registrar/}. */
  public void writeTo(Map<String, Number> metrics) {
    metrics.put("registrar/state_fetch_ms", fetch.toNanos() / NANOS_PER_MILLI);
    stores.writeTo("registrar/state_store_ms", metrics);
    batches.writeTo("registrar/batch_size", metrics);
    metrics.put("registrar/operations_per_second", rate.perSecond());
  }

  /** How long the last recovery took to read the registry. */
  Duration fetch() {
    return fetch;
  }
}
