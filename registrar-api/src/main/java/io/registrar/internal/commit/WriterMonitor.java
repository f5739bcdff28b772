package io.registrar.internal.commit;

import io.registrar.RegistrarOptions;
import io.registrar.internal.ForeignCall;
import io.registrar.internal.ForeignCalls;
import io.registrar.internal.standing.StandingEvent;
import io.registrar.spi.DurationText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices when the thread that commits is stuck in an embedder's code: an operation with its codecs
 * and index functions, or the observer.
 *
 * <p>Each such call has exactly one ending. Either it returns to the writer, or the timer gives it
 * up first; then the writer gets {@link GivenUp} if it ever returns, and must touch nothing more.
 */
final class WriterMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(WriterMonitor.class);
  private static final Duration LOGGED_AFTER = Duration.ofSeconds(5);
  private static final int REMINDER_SECONDS = 60;
  private static final long IDLE = 0;
  private static final long GIVEN_UP = -1;

  private final Duration storeTimeout;
  private final @Nullable Duration limit;
  private final Consumer<StandingEvent> reports;
  private final ForeignCalls foreign;

  // The number of the running call. Storing it publishes the two fields of the lock's holder.
  private final AtomicLong running = new AtomicLong(IDLE);
  private long calls;
  private Thread thread = Thread.currentThread();

  // Confined to the timer. It counts its checks, so that a pause of the process does not count.
  private long seen = IDLE;
  private long seconds;
  private long loggedAt;

  /** The timer has given up on the call, and answers all callers itself. */
  static final class GivenUp extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  WriterMonitor(RegistrarOptions options, Consumer<StandingEvent> reports, ForeignCalls foreign) {
    this.foreign = foreign;
    this.storeTimeout = options.storeTimeout();
    this.limit = options.operationLimit().orElse(null);
    this.reports = reports;
  }

  void enter() {
    thread = Thread.currentThread();
    running.setRelease(++calls);
  }

  /** Only with a limit is there a race to decide, so only then does this cost a fence. */
  void leave() {
    if (limit == null) {
      running.setRelease(IDLE);
    } else if (!running.compareAndSet(calls, IDLE)) {
      throw new GivenUp();
    }
  }

  boolean hasLimit() {
    return limit != null;
  }

  /** To be called once a second. Returns the limit if the running call has passed it. */
  Optional<Duration> check() {
    long now = running.get();
    if (now != seen && loggedAt > 0) {
      LOG.info("the call that blocked the registrar has returned");
      loggedAt = 0;
    }
    seconds = now == seen && now != IDLE ? seconds + 1 : 0;
    seen = now;
    boolean outOfOrder = hasPassed(storeTimeout);
    Optional<Duration> passed = Optional.ofNullable(limit).filter(this::hasPassed);
    if (loggedAt > 0
        ? seconds - loggedAt >= REMINDER_SECONDS
        : hasPassed(LOGGED_AFTER) || outOfOrder || passed.isPresent()) {
      logStack();
    }
    reports.accept(
        new StandingEvent.OperationChecked(
            outOfOrder ? Optional.of(DurationText.format(storeTimeout)) : Optional.empty()));
    return passed;
  }

  /** Gives up the call that was last checked. Returns false if it has returned since. */
  boolean giveUp() {
    boolean givenUp = running.compareAndSet(seen, GIVEN_UP);
    if (givenUp) {
      foreign.givenUp(thread, seconds);
    }
    return givenUp;
  }

  boolean isGivenUp() {
    return running.get() == GIVEN_UP;
  }

  private boolean hasPassed(Duration time) {
    return Duration.ofSeconds(seconds).compareTo(time) >= 0;
  }

  private void logStack() {
    Thread stuck = thread;
    LOG.warn(
        "an operation or an observer has not returned on the thread {}, and no write or current"
            + " read is answered until it does",
        stuck.getName(),
        ForeignCall.where(stuck, seconds));
    loggedAt = seconds;
  }
}
