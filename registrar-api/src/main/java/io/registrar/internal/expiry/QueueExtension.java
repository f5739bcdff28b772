package io.registrar.internal.expiry;

/**
 * For how long one type's records outlast their retention, because a long queue may hold up their
 * renewals. Moments are milliseconds since the term began.
 *
 * @param thresholdMillis only a longer wait in the queue counts
 * @param waitMillis the longest wait that still counts, or 0 before the first
 * @param waitEndedAtMillis when that wait ended
 * @param endsAtMillis one threshold after the last wait that counted
 */
record QueueExtension(
    long thresholdMillis, long waitMillis, long waitEndedAtMillis, long endsAtMillis) {
  /** How many turns in a long queue a renewal may need, since it can wait for others before it. */
  private static final int TURNS = 16;

  static QueueExtension none(long thresholdMillis) {
    return new QueueExtension(thresholdMillis, 0, 0, 0);
  }

  QueueExtension afterWait(long millis, long nowMillis) {
    if (millis <= thresholdMillis) {
      return this;
    }
    // An earlier, longer wait counts until the renewals that it held up have had their turns.
    boolean earlierCounts =
        nowMillis < endsAtMillis
            && millis < waitMillis
            && nowMillis - waitEndedAtMillis <= TURNS * millis;
    long untilMillis = nowMillis + thresholdMillis;
    return earlierCounts
        ? new QueueExtension(thresholdMillis, waitMillis, waitEndedAtMillis, untilMillis)
        : new QueueExtension(thresholdMillis, millis, nowMillis, untilMillis);
  }

  long millisAt(long nowMillis) {
    return nowMillis < endsAtMillis ? TURNS * waitMillis : 0;
  }
}
