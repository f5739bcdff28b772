package io.registrar.internal.time;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;

/** Times and lengths as milliseconds, cut off so far out that no sum of a few overflows. */
public final class Millis {
  private static final long MOST_SECONDS = 1_000_000_000_000_000L;
  private static final long END_OF_TIME = MOST_SECONDS * 500;

  private Millis() {}

  /** Rounded down. */
  static long of(Instant time) {
    return cut(time.getEpochSecond()) * 1_000 + time.getNano() / 1_000_000;
  }

  /** Rounded up. */
  public static long of(Duration length) {
    return cut(length.getSeconds()) * 1_000 + (length.getNano() + 999_999) / 1_000_000;
  }

  static Instant toInstant(long time) {
    if (Math.abs(time) >= END_OF_TIME) {
      return time < 0 ? Instant.MIN : Instant.MAX;
    }
    return Instant.ofEpochMilli(time);
  }

  /** Stops at the ends of time, so that no clock or retention period makes an operation fail. */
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
