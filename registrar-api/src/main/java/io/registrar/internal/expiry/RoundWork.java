package io.registrar.internal.expiry;

/**
 * For how long one round has held the writer, and so when it must end, and for how long expiry must
 * then pause. A request thread gets only one renewal through for each pass, so a long run of passes
 * would starve the workers that share it.
 *
 * @param lowestThresholdMillis of the types with a grace that have records
 * @param highestThresholdMillis of the same types
 * @param totalMillis the time of the passes that removed a record, or failed to
 * @param longestPassMillis the longest of those passes
 */
record RoundWork(
    long lowestThresholdMillis,
    long highestThresholdMillis,
    long totalMillis,
    long longestPassMillis) {
  static final long BETWEEN_ROUNDS_MILLIS = 1_000;

  /** Workers get no longer to catch up, however long their leases: other kinds wait meanwhile. */
  private static final long CATCH_UP_MILLIS = 10_000;

  RoundWork afterPass(long millis) {
    long longest = Math.max(longestPassMillis, millis);
    return new RoundWork(
        lowestThresholdMillis, highestThresholdMillis, totalMillis + millis, longest);
  }

  boolean allowsAnotherPass() {
    return totalMillis < lowestThresholdMillis;
  }

  /** The time that workers get to catch up. */
  long pauseMillis() {
    long enough = Math.min(highestThresholdMillis, Math.max(CATCH_UP_MILLIS, longestPassMillis));
    return Math.min(totalMillis, enough + BETWEEN_ROUNDS_MILLIS);
  }

  /**
   * Outlasts any {@link QueueExtension} that this round has caused, if the queue is otherwise
   * short. A backlog that went on sooner would renew the extension, and so keep dead workers'
   * leases.
   */
  long longestPauseMillis() {
    // A pass causes an extension only for the types whose threshold is below four times its length.
    long thresholdMillis = Math.min(highestThresholdMillis, 4 * longestPassMillis);
    return QueueExtension.outsideMillis(thresholdMillis) + 2 * BETWEEN_ROUNDS_MILLIS;
  }
}
