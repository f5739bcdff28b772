package io.registrar.internal.registrar.expiry;

import io.registrar.internal.base.value.Millis;
import java.time.Duration;

/**
 * Decides whether one record type is in its grace, a period in which none of the type's records is
 * removed. The grace begins with the term, and anew after each stall that is long enough to cost a
 * living worker its lease. This class reads no clock: moments are given as milliseconds since the
 * term began. Not thread-safe.
 */
final class Grace {
  /**
   * A worker that renews four times in each retention keeps its lease through a stall of a quarter
   * of the retention.
   */
  static final int RENEWALS = 4;

  /** With a lower threshold, ordinary commits on a slow disk would renew the grace for ever. */
  private static final long LOWEST_THRESHOLD_MILLIS = 1_000;

  /** The longest time that writes may wait before the wait counts as a stall. */
  final long thresholdMillis;

  private final long lengthMillis;

  /**
   * When the grace last began: the last moment at which a stall was seen, or 0 for the term's
   * start.
   */
  private long begunAtMillis;

  /** The time for which writes have failed in this term. The sum shrinks while writes work. */
  private FailedWriteTime failures;

  Grace(Duration grace, Duration retention) {
    lengthMillis = Millis.of(grace);
    thresholdMillis =
        Math.max(LOWEST_THRESHOLD_MILLIS, Math.min(lengthMillis, Millis.of(retention)) / RENEWALS);
    failures = new FailedWriteTime(thresholdMillis, 0);
  }

  boolean holds(long nowMillis) {
    return nowMillis - begunAtMillis < lengthMillis;
  }

  /**
   * Notes how long the term had lasted before the registrar was handed to the application's code;
   * no worker could renew a lease until then. That wait comes only once in a term, so it cannot
   * restart the grace again and again. A wait of more than a quarter of the grace therefore
   * restarts the grace even if the wait is below {@link #LOWEST_THRESHOLD_MILLIS}.
   */
  void handedOutAfter(long millis, long atMillis) {
    if (millis > Math.min(thresholdMillis, lengthMillis / RENEWALS)) {
      begunAtMillis = Math.max(begunAtMillis, atMillis);
    }
  }

  /** Notes one unbroken wait of writes. Short waits do not add up: they only delay a renewal. */
  void waited(long millis, long nowMillis) {
    if (millis > thresholdMillis) {
      begunAtMillis = nowMillis;
    }
  }

  void failed(long millis, long nowMillis) {
    failures = failures.afterFailing(millis);
    if (failures.isStall()) {
      begunAtMillis = nowMillis;
    }
  }

  void served(long millis) {
    failures = failures.afterServing(millis);
  }
}
