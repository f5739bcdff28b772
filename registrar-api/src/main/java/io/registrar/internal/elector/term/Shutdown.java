package io.registrar.internal.elector.term;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.RegistrarOptions;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.DurationText;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one limit on an elector's shutdown. Standing down and closing share it, however far apart
 * they are called. What has not ended by then goes on in the background; fencing keeps that safe.
 */
public final class Shutdown {
  private static final Logger LOG = LoggerFactory.getLogger(Shutdown.class);

  /** This is the default store timeout, and below the usual 30 s grace period before SIGKILL. */
  private static final Duration SHORTEST = Duration.ofSeconds(20);

  /** Holds extend the limit up to this, so listeners have time to stop after the longest hold. */
  private static final Duration LONGEST = Duration.ofSeconds(29);

  /** This time is reserved for closing the storage, which frees the lease of a stuck term. */
  private static final Duration KEPT_FOR_CLOSING = Duration.ofSeconds(2);

  /** Without a term the wait is shorter: no work is pending, and an opening may hang. */
  private static final Duration WITHOUT_A_TERM = Duration.ofSeconds(10);

  private final Duration storeTimeout;

  /** The longest wait for holds so far, by which the limit may grow. */
  @GuardedBy("this")
  private Duration held = Duration.ZERO;

  /** How much of the limit the waits have used up. It only grows. */
  @GuardedBy("this")
  private Duration spent = Duration.ZERO;

  /** When all callers stop waiting for the closing; null until the first waits. */
  @GuardedBy("this")
  private @Nullable Deadline closedBy;

  /** Runs once, however many ask for it. */
  private final FutureTask<?> closing;

  /** The thread that runs the closing, which therefore must not wait for it; null before. */
  private volatile @Nullable Thread closer;

  public Shutdown(RegistrarOptions options, Runnable close) {
    storeTimeout = options.storeTimeout();
    closing =
        new FutureTask<>(
            () -> {
              closer = Thread.currentThread();
              close.run();
            },
            true);
  }

  /** Waits for the first step of a term's end, which has its own limit. */
  void awaitHolds(TermShutdown ending) {
    Duration before = spent();
    long begun = System.nanoTime();
    CompletableFuture<Boolean> holds = ending.awaitHolds();
    CountDownLatch ended = new CountDownLatch(1);
    holds.thenRun(ended::countDown);
    if (!Uninterruptibly.await(Deadline.after(TermShutdown.FOR_HOLDS), ended::await)) {
      holds.complete(false); // a stop must not depend on the timer's thread
    }
    Duration waited = Duration.ofNanos(System.nanoTime() - begun);
    synchronized (this) {
      held = longer(held, waited);
    }
    spend(before.plus(waited));
    ending.markEnding();
  }

  /** Waits for the elector's thread to stop. */
  public void awaitStop(CountDownLatch stopped, BooleanSupplier hasTerm) {
    Deadline end = Deadline.after(left());
    boolean hadTime = !end.hasPassed();
    boolean over = false;
    while (!over && !end.hasPassed()) {
      over =
          Uninterruptibly.await(end.atMost(WITHOUT_A_TERM), stopped::await)
              || !hasTerm.getAsBoolean();
    }
    spend(limit().minus(KEPT_FOR_CLOSING).minus(end.left()));
    if (hadTime && !over) {
      LOG.warn("the term has not ended in time; the shutdown goes on without waiting for it");
    }
  }

  /** Runs the closing on this thread, unless it has begun. Waits for no other thread. */
  public void closeHere() {
    closing.run();
  }

  /** Runs the closing on a thread of its own, unless it has begun, and waits for it. */
  public void close() {
    if (Thread.currentThread().equals(closer)) {
      return;
    }
    boolean first;
    Deadline end;
    synchronized (this) {
      first = closedBy == null;
      end = closedBy != null ? closedBy : Deadline.after(left().plus(KEPT_FOR_CLOSING));
      if (first) {
        Daemons.start("leader-close", closing);
      }
      closedBy = end;
    }
    try {
      Uninterruptibly.get(end, closing);
    } catch (TimeoutException e) {
      spend(limit());
      if (first) {
        warnOfSlowClosing();
      }
    } catch (ExecutionException e) {
      if (!first) {
        LOG.debug("the closing has failed, as its first caller was told", e);
      } else if (e.getCause() instanceof Error error) {
        throw error;
      } else {
        throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e);
      }
    }
  }

  private void warnOfSlowClosing() {
    LOG.warn(
        "the elector has not closed its storage within {}, and goes on with that in the background",
        DurationText.format(limit().truncatedTo(ChronoUnit.SECONDS)));
    Thread thread = closer;
    if (thread != null && LOG.isDebugEnabled()) { // a stack can take seconds on a busy machine
      LOG.debug("where it is", Daemons.whereIs(thread, limit().toSeconds()));
    }
  }

  private synchronized Duration limit() {
    return longer(storeTimeout, Collections.min(List.of(SHORTEST.plus(held), LONGEST)));
  }

  /** The time that is left for standing down. */
  private synchronized Duration left() {
    return longer(Duration.ZERO, limit().minus(KEPT_FOR_CLOSING).minus(spent));
  }

  private synchronized Duration spent() {
    return spent;
  }

  /** Records the total time spent. It keeps the maximum, because threads may wait concurrently. */
  private synchronized void spend(Duration inAll) {
    spent = longer(spent, inAll);
  }

  private static Duration longer(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
