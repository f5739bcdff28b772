package io.registrar.internal.base.value;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;

/**
 * Converts times and durations to milliseconds. Extreme values are clamped, so that adding a few
 * results cannot overflow.
 */
public final class Millis {
  private static final long MOST_SECONDS = 1_000_000_000_000_000L;
  private static final long END_OF_TIME = MOST_SECONDS * 500;

  private Millis() {}

  /** Rounded down. */
  public static long of(Instant time) {
    return cut(time.getEpochSecond()) * 1_000 + time.getNano() / 1_000_000;
  }

  /** Rounded up. */
  public static long of(Duration length) {
    return cut(length.getSeconds()) * 1_000 + (length.getNano() + 999_999) / 1_000_000;
  }

  public static Instant toInstant(long time) {
    if (Math.abs(time) >= END_OF_TIME) {
      return time < 0 ? Instant.MIN : Instant.MAX;
    }
    return Instant.ofEpochMilli(time);
  }

  /**
   * Adds a duration, and clamps the result to the range of {@link Instant}, so that no clock or
   * retention period makes an operation fail.
   */
  public static Instant shift(Instant time, Duration by) {
    try {
      return time.plus(by);
    } catch (DateTimeException | ArithmeticException e) {
      return by.isNegative() ? Instant.MIN : Instant.MAX;
    }
  }

  private static long cut(long seconds) {
    return Math.max(-MOST_SECONDS, Math.min(MOST_SECONDS, seconds));
  }
}
