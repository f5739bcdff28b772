package io.registrar.internal.registrar.time;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically reads another machine's clock, on its own thread because the storage may block. */
public final class ClockReader {
  private static final Logger LOG = LoggerFactory.getLogger(ClockReader.class);
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /**
   * When to try again while there is no reading yet. Until there is a reading, new stamps cannot be
   * checked, but another member of the replicated log may not have reported its time at first.
   */
  private static final long[] EARLY_MILLIS = {50, 100, 200, 400, 800, 4_000, 8_000, 16_000};

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
  private static final Duration FIRST_ATTEMPT = Duration.ofMillis(200);

  /**
   * A reading is behind by the time that it was under way, and timers are that late while it
   * counts. So one that has taken this long, or differs this much from the last, is repeated.
   */
  private static final Duration DOUBTFUL = Duration.ofMillis(500);

  private final CountDownLatch attempted = new CountDownLatch(1);
  private final Storage storage;
  private final Duration timeout;
  private final TwoClocks clocks;
  private final ScheduledExecutorService timer = Daemons.scheduler("registrar-clock");

  /** Confined to the timer's thread. */
  private boolean inDoubt;

  private ClockReader(Storage storage, Duration timeout, TwoClocks clocks) {
    this.storage = storage;
    this.timeout = timeout;
    this.clocks = clocks;
  }

  public static ClockReader start(Storage storage, Duration timeout, TwoClocks clocks) {
    ClockReader reader = new ClockReader(storage, timeout, clocks);
    clocks.expectAnswer();
    reader.timer.execute(reader::read);
    reader.timer.scheduleWithFixedDelay(reader::readIfAwaited, 1, 1, TimeUnit.SECONDS);
    for (long millis : EARLY_MILLIS) {
      reader.timer.schedule(reader::readIfNone, millis, TimeUnit.MILLISECONDS);
    }
    reader.timer.schedule(reader::read, FIRST_PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    reader.timer.scheduleWithFixedDelay(
        reader::read, PAUSE.toNanos(), PAUSE.toNanos(), TimeUnit.NANOSECONDS);
    return reader;
  }

  /** Waits a moment for the first attempt, which is enough where no other machine is asked. */
  public void awaitFirstAttempt() {
    Uninterruptibly.await(Deadline.after(FIRST_ATTEMPT), attempted::await);
  }

  private void readIfAwaited() {
    if (inDoubt || clocks.awaitsAnswer()) {
      read();
    }
  }

  private void readIfNone() {
    if (clocks.ahead().isEmpty()) {
      read();
    }
  }

  private void read() {
    try {
      Duration before = clocks.ahead().orElse(Duration.ZERO);
      Deadline quick = Deadline.after(DOUBTFUL);
      storage.clockElsewhere(timeout).ifPresentOrElse(clocks::read, clocks::readNone);
      Duration change = clocks.ahead().orElse(Duration.ZERO).minus(before);
      inDoubt = quick.hasPassed() || change.abs().compareTo(DOUBTFUL) > 0;
    } catch (StorageException | RuntimeException e) {
      LOG.debug("cannot read the second clock from the storage", e);
    } finally {
      attempted.countDown();
    }
  }

  /** Stops without waiting for a read in progress. */
  public void end() {
    timer.shutdownNow();
  }
}
