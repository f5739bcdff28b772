package io.registrar.internal.registrar.expiry;

/**
 * Adds up for how long one round of expiry has kept the writer busy. A round begins each second and
 * consists of passes, each of which submits removals and waits for them. The sum decides when the
 * round must end, and for how long expiry must then pause. A request thread that waits for each
 * renewal's outcome completes only one renewal per pass. A long run of passes would therefore
 * starve the workers that share such a thread.
 *
 * @param lowestThresholdMillis the lowest stall threshold (see {@link Grace}) among the types that
 *     have a grace and have records
 * @param highestThresholdMillis the highest threshold among the same types
 * @param totalMillis the time of the passes that removed a record, or failed to
 * @param longestPassMillis the longest of those passes
 */
record RoundDuration(
    long lowestThresholdMillis,
    long highestThresholdMillis,
    long totalMillis,
    long longestPassMillis) {
  static final long BETWEEN_ROUNDS_MILLIS = 1_000;

  /**
   * Limits the pause after a round, in which workers catch up on their renewals. The limit holds
   * however long the leases are, because the pause also delays the removal of all other kinds. If a
   * single pass took longer than this limit, the length of that pass is the limit instead.
   */
  private static final long CATCH_UP_MILLIS = 10_000;

  RoundDuration afterPass(long millis) {
    long longest = Math.max(longestPassMillis, millis);
    return new RoundDuration(
        lowestThresholdMillis, highestThresholdMillis, totalMillis + millis, longest);
  }

  boolean allowsAnotherPass() {
    return totalMillis < lowestThresholdMillis;
  }

  /** How long expiry pauses after this round, so that workers can catch up on their renewals. */
  long pauseMillis() {
    long enough = Math.min(highestThresholdMillis, Math.max(CATCH_UP_MILLIS, longestPassMillis));
    return Math.min(totalMillis, enough + BETWEEN_ROUNDS_MILLIS);
  }

  /**
   * Returns a pause that outlasts any {@link QueueExtension} that this round has caused, if the
   * queue is otherwise short. If the removal of a backlog resumed sooner, it would renew the
   * extension, and so keep dead workers' leases.
   */
  long longestPauseMillis() {
    // A pass causes an extension only for the types whose threshold is below four times the length
    // of the pass.
    long thresholdMillis = Math.min(highestThresholdMillis, 4 * longestPassMillis);
    return QueueExtension.outsideMillis(thresholdMillis) + 2 * BETWEEN_ROUNDS_MILLIS;
  }
}
