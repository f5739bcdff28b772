package io.registrar.jdbc;

import io.registrar.jdbc.internal.LeaseTable;
import io.registrar.spi.Candidate;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects an abandoned lease that does not expire because the database's clock was set back.
 * Leaders renew three times per lease period, and their period may be longer than ours.
 *
 * <p>May be used by any thread.
 */
final class LeaseWatch {
  /**
   * In our own lease periods: a leader whose lease is up to thirty times as long renews in time.
   */
  private static final int ABANDONED_AFTER_LEASES = 10;

  private static final Logger LOG = LoggerFactory.getLogger(LeaseWatch.class);

  private final Duration timeout;
  private String seen = "";
  private Deadline renewal = Deadline.after(Duration.ZERO);

  /**
   * @param lease this master's lease period
   */
  LeaseWatch(Duration lease) {
    timeout = lease.multipliedBy(ABANDONED_AFTER_LEASES);
  }

  /** Takes the lease if it is free, or abandoned after a clock rollback. Returns the new term. */
  OptionalLong win(LeaseTable leases, Handle handle, Candidate candidate) {
    // Read first: the attempt itself is a write, and waiting candidates poll constantly.
    Optional<String> held = leases.held(handle).map(LeaseTable.Held::end);
    return held.isPresent() && !isAbandoned(held.get())
        ? OptionalLong.empty()
        : leases.take(handle, candidate, held);
  }

  /**
   * Whether this lease is long overdue for renewal.
   *
   * @param end the expiry of an unexpired lease; each renewal changes it
   */
  private synchronized boolean isAbandoned(String end) {
    if (!end.equals(seen)) {
      seen = end;
      renewal = Deadline.after(timeout);
    }
    if (renewal.hasPassed()) {
      LOG.warn(
          "A lease until {} was not renewed for {}, and is treated as abandoned: the database's"
              + " clock was set back, or its holder has a lease of more than {}.",
          end,
          timeout,
          timeout.multipliedBy(3));
    }
    return renewal.hasPassed();
  }
}
