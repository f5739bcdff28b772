package io.registrar.internal.outcome;

import io.registrar.internal.ForeignCall;
import io.registrar.internal.ForeignCalls;
import io.registrar.internal.OutOfMemory;
import io.registrar.internal.standing.Trouble;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread {@code registrar-outcomes}. It completes futures in order, which runs the callers'
 * callbacks, and it reports a callback that blocks.
 */
public final class Callbacks {
  /** Counted in calls of {@link #check}, so that a pause of the whole process does not count. */
  public static final int BLOCKED_SECONDS = 5;

  public static final String LIMIT = BLOCKED_SECONDS + " seconds";

  private static final Logger LOG = LoggerFactory.getLogger(Callbacks.class);
  private static final String THREAD = "registrar-outcomes";
  private static final int REMINDER_SECONDS = 60;
  private static final long IDLE = 0;

  private final ExecutorService executor = Executors.newSingleThreadExecutor(this::newMainThread);
  private final AwaitedOutcomes awaited =
      new AwaitedOutcomes(task -> new Runner(task, THREAD + "-awaited"));
  private volatile @Nullable Thread main;

  // Each future's completion is a turn, with a number.
  private final AtomicLong running = new AtomicLong(IDLE);
  private long turns; // confined to the main thread

  // Confined to the caller of check.
  private long seen = IDLE;
  private long seconds;

  private final class Runner extends Thread {
    Runner(Runnable task, String name) {
      super(task, name);
      setDaemon(true);
    }

    boolean isOf(Callbacks callbacks) {
      return callbacks == Callbacks.this;
    }
  }

  private Thread newMainThread(Runnable task) {
    Thread thread = new Runner(task, THREAD);
    main = thread;
    return thread;
  }

  /** Starts the thread now: later the system may have none to give. */
  public void start() {
    executor.execute(() -> {});
  }

  /** Completes these settled futures, after all earlier ones. */
  public void deliver(List<? extends OutcomeFuture<?>> settled) {
    executor.execute(
        OutOfMemory.retrying(
            () -> {
              for (OutcomeFuture<?> future : settled) {
                running.setRelease(++turns);
                future.deliver();
                awaited.endTurn();
              }
              running.setRelease(IDLE);
            }));
  }

  /** Runs a last step after all deliveries, and ends the thread. Idempotent. */
  public void end(Runnable last) {
    if (!executor.isShutdown()) {
      executor.execute(
          OutOfMemory.retrying(
              () -> {
                running.setRelease(++turns);
                last.run();
                awaited.endTurn();
                running.setRelease(IDLE);
              }));
      executor.shutdown();
    }
  }

  /** The number of the completion that is running, or 0. */
  public long running() {
    return running.get();
  }

  /** Whether the current thread runs one of this registrar's callbacks. */
  public boolean isInside() {
    return Thread.currentThread() instanceof Runner runner && runner.isOf(this);
  }

  /** Notes that the current thread, if it runs a callback, may come to wait for this future. */
  public void mayAwait(OutcomeFuture<?> future) {
    if (isInside()) {
      awaited.add(future);
    }
  }

  /** To be called once a second. Returns whether a callback has been blocking for long. */
  public boolean check() {
    long now = running.get();
    if (now != seen && seconds >= BLOCKED_SECONDS) {
      LOG.info("the callback that blocked {} has returned", THREAD);
    }
    seconds = now == seen && now != IDLE ? seconds + 1 : 0;
    seen = now;
    if (seconds % REMINDER_SECONDS == BLOCKED_SECONDS) {
      LOG.warn(Trouble.Kind.CALLBACK_BLOCKED.of(LIMIT).words(), whereBlocked());
    }
    return seconds >= BLOCKED_SECONDS;
  }

  /** Leaves the report of a blocked callback to the elector, because the checks here are ending. */
  public void handTo(ForeignCalls calls) {
    calls.givenUp(ForeignCall.Place.CALLBACK, Objects.requireNonNull(main), seconds);
  }

  private Throwable whereBlocked() {
    Thread thread = Objects.requireNonNull(awaited.innermost().orElse(main), "it has begun a turn");
    return ForeignCall.where(thread, seconds);
  }

  /** Refuses a call, such as {@code a move}, that cannot end before the running callback has. */
  public void requireOutside(String call) {
    if (isInside()) {
      throw new IllegalStateException(
          call
              + " waits for the thread "
              + THREAD
              + ", which is running this callback; call it on another thread, for example with"
              + " thenRunAsync");
    }
  }
}
