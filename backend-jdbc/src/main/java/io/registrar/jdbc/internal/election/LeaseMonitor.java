package io.registrar.jdbc.internal.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Reports;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects an abandoned lease that does not expire because the database's clock was set back: rule 6
 * of {@link LeaseElection}.
 *
 * <p>May be used by any thread.
 */
public final class LeaseMonitor {
  /** In our own lease periods. A leader renews three times in each of its own (rule 6). */
  private static final int ABANDONED_AFTER_LEASES = 10;

  private static final Logger LOG = LoggerFactory.getLogger(LeaseMonitor.class);

  private final Duration timeout;

  /** The last end that was asked about, as the server writes it; empty at first. */
  @GuardedBy("this")
  private String seen = "";

  /** When the lease counts as abandoned if it still ends at {@link #seen} (rule 6). */
  @GuardedBy("this")
  private Deadline renewal = Deadline.after(Duration.ZERO);

  /**
   * @param lease this master's lease period
   */
  public LeaseMonitor(Duration lease) {
    timeout = lease.multipliedBy(ABANDONED_AFTER_LEASES);
  }

  /**
   * Whether this lease is long overdue for renewal.
   *
   * @param end the expiry of an unexpired lease; each renewal changes it
   */
  public synchronized boolean isAbandoned(String end) {
    if (!end.equals(seen)) {
      seen = end;
      renewal = Deadline.after(timeout);
    }
    if (renewal.hasPassed()) {
      Reports.add(
          () ->
              LOG.warn(
                  "A lease until {} was not renewed for {}, and is treated as abandoned: the database's"
                      + " clock was set back, or its holder has a lease of more than {}.",
                  end,
                  timeout,
                  timeout.multipliedBy(3)));
    }
    return renewal.hasPassed();
  }
}
