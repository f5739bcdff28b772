package io.registrar.internal.registrar.time;

/**
 * An interval of time for which a master has led, as its monotonic clock measured it. Every stamp
 * that was issued {@code n} milliseconds into the interval is {@code from + n} or later. A stored
 * format: never rename a component.
 *
 * @param millis its length
 * @param from the lower bound for a stamp at its start, in milliseconds since 1970
 */
record Interval(long millis, long from, Trust trust) {
  /** What is known of the clock that issued the interval's stamps, from the best to the worst. */
  enum Trust {
    /** Another machine's clock agreed with it, or it issued no stamp. */
    SURE,
    UNCHECKED,
    /** Another clock showed it to be behind. */
    BEHIND;

    Trust or(Trust other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  Interval {
    if (millis < 0 || trust == null) {
      throw new IllegalArgumentException("a stretch needs a length and a trust");
    }
  }

  /**
   * Merges this interval with the next, keeping the lower of the two bounds for stamps, and the
   * worse trust.
   */
  Interval and(Interval next) {
    return new Interval(
        millis + next.millis, Math.min(from, next.from - millis), trust.or(next.trust));
  }

  Interval with(Trust other) {
    return new Interval(millis, from, other);
  }
}
