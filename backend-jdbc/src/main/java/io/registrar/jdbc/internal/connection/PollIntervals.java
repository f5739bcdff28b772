package io.registrar.jdbc.internal.connection;

import io.registrar.spi.DurationText;
import io.registrar.spi.StorageSettings;
import java.time.Duration;

/**
 * How often a standby polls.
 *
 * @param lease between a candidate's reads of the lease
 * @param idle between a feed's reads of the head
 * @param busy the same, within a second of a commit
 * @param afterRead before a feed's next poll, when another read has found the head unchanged
 */
public record PollIntervals(Duration lease, Duration idle, Duration busy, Duration afterRead) {
  public static final PollIntervals DEFAULT =
      new PollIntervals(
          Duration.ofMillis(200),
          Duration.ofMillis(85),
          Duration.ofMillis(15),
          Duration.ofMillis(85));

  /** A master that is out of order waits only a little longer than this for the others to win. */
  private static final Duration LONGEST = Duration.ofSeconds(2);

  static Duration parse(String text) {
    Duration interval = DurationText.parse(text);
    if (interval.compareTo(DEFAULT.lease) < 0 || interval.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException("it must be from 200ms to 2secs; got '" + text + "'");
    }
    return interval;
  }

  static PollIntervals of(StorageSettings settings) {
    Duration interval = settings.find(JdbcOptions.POLL_INTERVAL).orElse(null);
    if (interval == null) {
      return DEFAULT;
    }
    Duration lease = settings.get(JdbcOptions.LEASE);
    if (interval.multipliedBy(2).compareTo(lease) > 0) {
      throw new IllegalArgumentException(
          settings.spelling().of("jdbc_poll_interval")
              + " must be at most half of "
              + settings.spelling().of("jdbc_lease")
              + ", which is "
              + DurationText.format(lease)
              + "; shorten the interval, or lengthen the lease");
    }
    // The slack lets a standby's check of the header, a second after the last, replace the poll.
    return new PollIntervals(interval, interval, interval, interval.plusMillis(50));
  }
}
