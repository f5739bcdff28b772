package io.registrar.log.registry;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.port.LogMember;
import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A lease that this member holds until it is lost or released. */
final class LogLeadership implements Leadership {
  private static final Logger LOG = LoggerFactory.getLogger(LogLeadership.class);
  private static final Duration RESIGN_TIMEOUT = Duration.ofSeconds(5);

  private final long lease;
  private final LogMember log;
  private final LeaderAnnouncer announcer;
  private final Candidate candidate;
  private final Runnable atEnd;
  private final AtomicBoolean leading = new AtomicBoolean(true);
  private final CountDownLatch ended = new CountDownLatch(1);

  LogLeadership(
      long lease, LogMember log, LeaderAnnouncer announcer, Candidate candidate, Runnable atEnd) {
    this.lease = lease;
    this.log = log;
    this.announcer = announcer;
    this.candidate = candidate;
    this.atEnd = atEnd;
  }

  void begin() {
    announcer.leads(candidate);
  }

  long lease() {
    return lease;
  }

  /** Called when the lease has expired or was released. */
  void lost() {
    if (leading.getAndSet(false)) {
      announcer.lapsed();
      ended.countDown();
      atEnd.run();
    }
  }

  /** How long the lease runs unless it is renewed. Ends the leadership if it has run out. */
  long checkClock() {
    long left = log.leaseNanosLeft(lease);
    if (left == 0) {
      lost();
    }
    return left;
  }

  @Override
  public boolean awaitEnd(Duration timeout) throws InterruptedException {
    Deadline deadline = Deadline.after(timeout);
    do {
      long left = checkClock();
      if (ended.await(Math.min(left, deadline.leftNanos()), TimeUnit.NANOSECONDS)) {
        return true;
      }
    } while (!deadline.hasPassed());
    return false;
  }

  @Override
  public Optional<String> whyLost() {
    return Optional.ofNullable(log.status().failure())
        .map(failure -> "its replica has failed (" + Causes.message(failure) + ")");
  }

  @Override
  public void resign() {
    if (!leading.get()) {
      return;
    }
    LOG.info("member {} releases its lease", log.status().member().id().value());
    announcer.resigns();
    log.resign();
    if (log.status().hasEnded()) {
      lost();
    }
    // The replica's thread confirms the release; if it hangs, the lease expires anyway.
    if (!Uninterruptibly.await(Deadline.after(RESIGN_TIMEOUT), ended::await)) {
      lost();
    }
  }
}
