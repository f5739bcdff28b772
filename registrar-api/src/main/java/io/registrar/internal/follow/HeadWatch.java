package io.registrar.internal.follow;

import io.registrar.internal.Daemons;
import io.registrar.internal.DeduplicatedWarning;
import io.registrar.internal.recovery.VerifyingReader;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the header every second while a master stands by. So its witness knows the registry and any
 * move, its health any refusal, and its copy its age, even if nobody asks this master for records.
 */
final class HeadWatch {
  private static final Logger LOG = LoggerFactory.getLogger(HeadWatch.class);
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final VerifyingReader reader;
  private final Runnable eachPeriod;
  private final Thread thread = Daemons.unstarted("registrar-head-watch", this::run);
  private final CountDownLatch checked = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
  private volatile Optional<UnfitRegistryException> moved = Optional.empty();
  private volatile String outage = "it has not reached its storage yet";
  private boolean failedLast = true; // confined to the thread

  private HeadWatch(VerifyingReader reader, Runnable eachPeriod) {
    this.reader = reader;
    this.eachPeriod = eachPeriod;
  }

  static HeadWatch start(VerifyingReader reader, Runnable eachPeriod) {
    HeadWatch watch = new HeadWatch(reader, eachPeriod);
    watch.thread.start();
    return watch;
  }

  private void run() {
    do {
      eachPeriod.run();
      check();
      checked.countDown();
    } while (!Uninterruptibly.await(Deadline.after(PERIOD), stopped::await));
  }

  private void check() {
    try {
      reader.check();
      moved = Optional.empty();
      warning.reset();
      outage = "";
      failedLast = false;
    } catch (UnfitRegistryException e) {
      moved = Optional.of(e).filter(UnfitRegistryException::hasMoved);
      warning.warn("this master will refuse to lead", String.valueOf(e.getMessage()));
    } catch (StorageException e) {
      LOG.debug("cannot read the registry's header; the election reports an outage", e);
      if (failedLast) { // one failure may be no more than a failover
        outage = "it cannot reach its storage: " + e.getMessage();
      }
      failedLast = true;
    }
  }

  /**
   * @throws UnfitRegistryException if the registry had moved at the last reading
   */
  void requireStillHere() throws UnfitRegistryException {
    Optional<UnfitRegistryException> last = moved;
    if (last.isPresent()) {
      throw last.get();
    }
  }

  /** Waits briefly for the first reading. */
  void awaitReading() throws InterruptedException {
    if (!checked.await(PERIOD.toNanos(), TimeUnit.NANOSECONDS)) {
      LOG.debug("the first reading of the header has not ended");
    }
  }

  /** Why this master would refuse to lead; empty if it would not. */
  String refusal() {
    return isRunning() ? warning.latest() : "";
  }

  /** Why the header is not being read; empty if it is. */
  String outage() {
    return isRunning() ? outage : "";
  }

  boolean isRunning() {
    return stopped.getCount() > 0;
  }

  /** Does not block. */
  void stop() {
    stopped.countDown();
  }

  /** Waits briefly for the last reading, so that the work directory can be released. */
  void awaitEnd() {
    if (!Uninterruptibly.join(Deadline.after(PERIOD), thread)) {
      LOG.debug("the last reading of the header has not ended");
    }
  }
}
