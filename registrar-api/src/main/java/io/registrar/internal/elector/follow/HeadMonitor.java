package io.registrar.internal.elector.follow;

import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.elector.standing.StandingEvent;
import io.registrar.internal.registrar.recovery.VerifyingReader;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the header every second while a master stands by. So its witness knows the registry and any
 * move, its health any refusal, and its copy its age, even if nobody asks this master for records.
 */
final class HeadMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(HeadMonitor.class);
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final VerifyingReader reader;
  private final Supplier<Optional<Boolean>> votes;
  private final StandbyThread thread;
  private final CountDownLatch checked = new CountDownLatch(1);

  // Confined to the thread.
  private final DeduplicatedWarning refusal = new DeduplicatedWarning(LOG);
  private final DeduplicatedWarning witness = new DeduplicatedWarning(LOG);
  private final DeduplicatedWarning fault = new DeduplicatedWarning(LOG);

  /**
   * @param votes whether this master's member does; empty if the storage has no members
   */
  HeadMonitor(VerifyingReader reader, Supplier<Optional<Boolean>> votes, StandingCell standing) {
    this.reader = reader;
    this.votes = votes;
    this.thread = new StandbyThread("registrar-head-watch", standing, this::run);
    thread.report(StandingEvent.Step.CHECKS_BEGUN);
    thread.start();
  }

  private void run() {
    do {
      check();
      checked.countDown();
    } while (thread.pause(PERIOD));
  }

  private void check() {
    long begun = System.nanoTime();
    try {
      votes.get().map(StandingEvent.VoteChecked::new).ifPresent(thread::report);
      Optional<String> unwritable = reader.check();
      unwritable.ifPresentOrElse(
          why -> witness.warn("this master could not take over", why),
          () -> witness.ended("the witness can be written again"));
      thread.report(new StandingEvent.WitnessTried(unwritable));
      thread.report(new StandingEvent.HeadAccepted(begun));
      refusal.ended("this master would no longer refuse to lead");
      fault.reset();
    } catch (UnfitRegistryException e) {
      refusal.warn("this master will refuse to lead", String.valueOf(e.getMessage()));
      thread.report(new StandingEvent.RegistryRefused(e, System.nanoTime()));
    } catch (StorageException e) {
      LOG.debug("cannot read the registry's header; the election reports an outage", e);
      thread.report(new StandingEvent.HeadNotRead(String.valueOf(e.getMessage())));
    } catch (RuntimeException e) {
      fault.warn("the check of the registry's header has failed, and is repeated", e);
      thread.report(new StandingEvent.HeadNotRead(e.toString()));
    }
  }

  /** Waits briefly for the first reading. */
  void awaitReading() throws InterruptedException {
    if (!checked.await(PERIOD.toNanos(), TimeUnit.NANOSECONDS)) {
      LOG.debug("the first reading of the header has not ended");
    }
  }

  boolean isWorking() {
    return thread.isWorking();
  }

  /** Does not block. */
  void stop() {
    thread.stop();
  }

  /** Waits briefly for the last reading, so that the work directory can be released. */
  void awaitEnd() {
    if (!thread.awaitEnd(PERIOD)) {
      Reports.add(() -> LOG.debug("the last reading of the header has not ended"));
    }
  }
}
