package io.registrar.internal.registrar.outcome;

import io.registrar.internal.base.thread.OutOfMemory;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallSlot;
import io.registrar.internal.registrar.calls.ForeignCalls;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The thread {@code registrar-outcomes}. It completes futures in order, which runs the callers'
 * callbacks.
 */
public final class Callbacks {
  private static final String THREAD = "registrar-outcomes";

  /** Each future's completion is one call. */
  public final CallSlot slot;

  /** A single-thread executor has a finalizer, and would keep a closed master's records alive. */
  private final ExecutorService executor =
      Executors.newFixedThreadPool(1, task -> new Runner(task, THREAD));

  private final AwaitedOutcomes awaited;

  private final class Runner extends Thread {
    Runner(Runnable task, String name) {
      super(task, name);
      setDaemon(true);
    }

    boolean isOf(Callbacks callbacks) {
      return callbacks == Callbacks.this;
    }
  }

  Callbacks(ForeignCalls calls) {
    slot = calls.slot();
    awaited =
        new AwaitedOutcomes(
            task -> new Runner(() -> calls.run(CallSite.CALLBACK, task), THREAD + "-awaited"));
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
                slot.enter(CallSite.CALLBACK);
                future.deliver();
                awaited.endTurn();
              }
              slot.leave();
            }));
  }

  /** Runs a last step after all deliveries, and ends the thread. Idempotent. */
  public void end(Runnable last) {
    if (!executor.isShutdown()) {
      executor.execute(
          OutOfMemory.retrying(
              () -> {
                slot.enter(CallSite.CALLBACK);
                last.run();
                awaited.endTurn();
                slot.close();
              }));
      executor.shutdown();
    }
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
