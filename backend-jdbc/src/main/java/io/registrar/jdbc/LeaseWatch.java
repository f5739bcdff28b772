package io.registrar.jdbc;

import io.registrar.spi.support.Deadline;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognises a lease that nobody renews and that yet does not run out, for the database's clock was
 * set back since. Leaders renew three times a lease; those of others may be longer than our own.
 *
 * <p>May be used by any thread.
 */
final class LeaseWatch {
  /** So many of our leases: a leader whose lease is up to thirty times as long renews in time. */
  private static final int PATIENCE = 10;

  private static final Logger LOG = LoggerFactory.getLogger(LeaseWatch.class);

  private final Duration patience;
  private String seen = "";
  private Deadline renewal = Deadline.after(Duration.ZERO);

  /**
   * @param lease our own
   */
  LeaseWatch(Duration lease) {
    patience = lease.multipliedBy(PATIENCE);
  }

  /**
   * Whether somebody should have renewed this lease long ago.
   *
   * @param end of one that has not run out; each renewal changes it
   */
  synchronized boolean isAbandoned(String end) {
    if (!end.equals(seen)) {
      seen = end;
      renewal = Deadline.after(patience);
    }
    if (renewal.hasPassed()) {
      LOG.warn(
          "A lease until {} was not renewed for {}, and does not count any more: the database's clock"
              + " was set back, or its holder has a lease of more than {}.",
          end,
          patience,
          patience.multipliedBy(3));
    }
    return renewal.hasPassed();
  }
}
