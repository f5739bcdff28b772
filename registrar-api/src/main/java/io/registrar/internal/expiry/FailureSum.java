package io.registrar.internal.expiry;

/**
 * Adds up the times in which writes have failed, because even a short failure can lose a renewal.
 *
 * @param thresholdMillis the sum that counts as a stall
 * @param millis from 0 to the threshold, so that a long outage is forgotten as soon as a short one
 */
record FailureSum(long thresholdMillis, double millis) {
  /** Failures then add up only if writes fail for over a quarter of the time. */
  private static final double SERVING_TO_FAILING = Grace.RENEWALS - 1;

  FailureSum afterFailing(long failingMillis) {
    return new FailureSum(thresholdMillis, Math.min(thresholdMillis, millis + failingMillis));
  }

  FailureSum afterServing(long servingMillis) {
    return new FailureSum(
        thresholdMillis, Math.max(0, millis - servingMillis / SERVING_TO_FAILING));
  }

  boolean isStall() {
    return millis >= thresholdMillis;
  }
}
