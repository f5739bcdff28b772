package io.registrar.spi.support;

import io.registrar.spi.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * [For backend authors] The moment by which a call must end (rule 5.4), on the monotonic clock.
 * Immutable.
 */
public final class Deadline {
  /** Short enough for differences of {@link System#nanoTime()} not to overflow. */
  private static final Duration LONGEST = Duration.ofDays(100 * 365);

  private final Duration timeout;
  private final Duration length;
  private final long end;

  private Deadline(Duration timeout, Duration length) {
    this.timeout = timeout;
    this.length = length;
    this.end = System.nanoTime() + length.toNanos();
  }

  /**
   * A deadline this long from now. With zero or less it has passed already; more than 100 years
   * count as 100 years.
   */
  public static Deadline after(Duration timeout) {
    Duration length = timeout.isNegative() ? Duration.ZERO : timeout;
    if (length.compareTo(LONGEST) > 0) {
      length = LONGEST;
    }
    return new Deadline(length, length);
  }

  /** This deadline, or one {@code limit} from now if that is earlier. */
  public Deadline atMost(Duration limit) {
    return left().compareTo(limit) <= 0 ? this : after(limit);
  }

  /**
   * The deadline of a step that may use a part of the time left, such as a request that must leave
   * time to resolve a lost reply (rule 5.2).
   *
   * @param percent 0 to 100
   */
  public Deadline share(int percent) {
    return new Deadline(timeout, Duration.ofNanos(percentOf(leftNanos(), percent)));
  }

  /** The time from the creation of this deadline to its end. */
  public Duration length() {
    return length;
  }

  /** The time left; zero once it has passed. */
  public Duration left() {
    return Duration.ofNanos(leftNanos());
  }

  /** The time left in nanoseconds; zero once it has passed. */
  public long leftNanos() {
    return Math.max(0, end - System.nanoTime());
  }

  /**
   * The time left as a timeout for a socket or a driver: milliseconds, rounded up, at most {@link
   * Integer#MAX_VALUE}, and never 0, which they take for "no timeout".
   */
  public int timeoutMillis() {
    return (int) Math.min(Integer.MAX_VALUE, Math.max(1, (leftNanos() + 999_999) / 1_000_000));
  }

  /** Whether more than this is left. */
  public boolean leaves(Duration needed) {
    return left().compareTo(needed) > 0;
  }

  /**
   * Whether more than a part of its {@link #length()} is left.
   *
   * @param percent 0 to 100
   */
  public boolean leavesPercent(int percent) {
    return leftNanos() > percentOf(length.toNanos(), percent);
  }

  /** Whether no time is left. */
  public boolean hasPassed() {
    return leftNanos() == 0;
  }

  private static long percentOf(long nanos, int percent) {
    if (percent < 0 || percent > 100) {
      throw new IllegalArgumentException("a percentage must be 0 to 100; got " + percent);
    }
    return nanos / 100 * percent;
  }

  /** The timeout for messages, such as {@code 20secs}; of a share, that of the whole call. */
  @Override
  public String toString() {
    // What is left of another deadline has nanoseconds, which tell a reader nothing.
    Duration rounded = timeout.truncatedTo(ChronoUnit.MILLIS);
    return DurationText.format(rounded.isZero() ? timeout : rounded);
  }
}
