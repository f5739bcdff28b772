package io.registrar.internal.registrar.expiry;

/**
 * Adds up the periods in which writes have failed, because even a short failure can lose the
 * renewal of a lease.
 *
 * @param thresholdMillis the sum that counts as a stall
 * @param millis the sum. It is capped at the threshold, so that the sum of a long outage fades as
 *     quickly as that of a short stall
 */
record FailedWriteTime(long thresholdMillis, double millis) {
  /**
   * How many milliseconds of working writes take one millisecond off the sum. With this ratio, the
   * sum grows only if writes fail for over a quarter of the time.
   */
  private static final double SERVING_TO_FAILING = Grace.RENEWALS - 1;

  FailedWriteTime afterFailing(long failingMillis) {
    return new FailedWriteTime(thresholdMillis, Math.min(thresholdMillis, millis + failingMillis));
  }

  FailedWriteTime afterServing(long servingMillis) {
    return new FailedWriteTime(
        thresholdMillis, Math.max(0, millis - servingMillis / SERVING_TO_FAILING));
  }

  boolean isStall() {
    return millis >= thresholdMillis;
  }
}
