package io.registrar.internal.base.message;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Logs a failure that repeats: its beginning, a reminder each minute, and its end. Each new reason
 * is logged too, up to a few in a minute; numbers in a reason are ignored. Thread-safe.
 */
public final class DeduplicatedWarning {
  private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int REASONS_IN_A_MINUTE = 5;

  private final Logger log;
  private final LongSupplier nanoTime;
  private final Set<String> logged = new HashSet<>();
  private long loggedSince;
  private long begun;
  private volatile boolean failing;

  public DeduplicatedWarning(Logger log) {
    this(log, System::nanoTime);
  }

  DeduplicatedWarning(Logger log, LongSupplier nanoTime) {
    this.log = log;
    this.nanoTime = nanoTime;
  }

  public void warn(String what, String reason) {
    due(reason).ifPresent(since -> log.warn("{}{}: {}", what, since, reason));
  }

  /** For a failure that nobody expected, whose stack tells more than its message. */
  public void warn(String what, Throwable fault) {
    due(fault.toString()).ifPresent(since -> log.warn(what + since, fault));
  }

  /** Empty if nothing is to be logged; otherwise says since when it fails, if that is long. */
  private synchronized Optional<String> due(String reason) {
    long now = nanoTime.getAsLong();
    if (!failing || now - loggedSince >= REMINDER_NANOS) {
      begun = failing ? begun : now;
      loggedSince = now;
      logged.clear();
    }
    failing = true;
    if (logged.size() >= REASONS_IN_A_MINUTE || !logged.add(reason.replaceAll("[0-9]+", "N"))) {
      return Optional.empty();
    }
    return Optional.of(now - begun < REMINDER_NANOS ? "" : " (for " + seconds() + " s now)");
  }

  /** Logs the end, if a failure has been logged. Costs nothing otherwise. */
  public void ended(String what) {
    if (failing) {
      failing = false;
      log.info("{}, after {} s", what, seconds());
    }
  }

  /** As {@link #ended}, where another line of the log shows the end. */
  public void reset() {
    failing = false;
  }

  private synchronized long seconds() {
    return TimeUnit.NANOSECONDS.toSeconds(nanoTime.getAsLong() - begun);
  }
}
