package io.registrar.internal.base.message;

import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/**
 * Logs at most one warning of each kind per interval, so that peers and clients cannot flood the
 * log. Each line reports how many were suppressed. Thread-safe.
 */
public final class ThrottledLog {
  private record Last(long nanos, long suppressed) {}

  private final Map<Object, Last> lines = new ConcurrentHashMap<>();
  private final Logger log;
  private final long intervalNanos;

  public ThrottledLog(Logger log, Duration interval) {
    this.log = log;
    this.intervalNanos = interval.toNanos();
  }

  /** Logs a warning, unless one of its kind is recent. Kinds must be a small, fixed set. */
  public void warn(Object kind, String format, Object... values) {
    long now = System.nanoTime();
    lines.compute(
        kind,
        (same, last) -> {
          if (last != null && now - last.nanos < intervalNanos) {
            return new Last(last.nanos, last.suppressed + 1);
          }
          long suppressed = last == null ? 0 : last.suppressed;
          Object[] more = Arrays.copyOf(values, values.length + 1);
          more[values.length] =
              suppressed == 0 ? "" : " (and " + suppressed + " suppressed earlier)";
          log.warn(format + "{}", more);
          return new Last(now, 0);
        });
  }
}
