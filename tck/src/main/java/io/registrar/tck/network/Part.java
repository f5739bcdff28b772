package io.registrar.tck.network;

import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.history.Finding;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A part of a script, on a thread of its own. */
record Part(CompletableFuture<?> end) {
  static final Part NONE = new Part(CompletableFuture.completedFuture(true));

  /** A call that takes longer than this is considered hung. */
  private static final Duration FOR_EVER = TrialScript.LONG_TIMEOUT.multipliedBy(4);

  private static final int SLICES = 80;

  /** Time spent waiting on an overloaded machine is divided by this factor. */
  private static final int DISCOUNT = 4;

  interface Body {
    void play() throws Exception;
  }

  static Part start(Executor threads, Body body) {
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    threads.execute(
        () -> {
          try {
            body.play();
            end.complete(true);
          } catch (Exception | Error e) {
            end.completeExceptionally(e);
          }
        });
    return new Part(end);
  }

  /** Waits for it, and throws what it threw. */
  boolean endsWithin(Duration time) throws Exception {
    try {
      end.get(time.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }

  /** Waits for completion. Load extends the wait only up to a limit, so a hang always fails. */
  void mustEnd(String what) throws Exception {
    for (int left = SLICES * DISCOUNT; left > 0; ) {
      MachineLoad load = MachineLoad.watch();
      if (endsWithin(FOR_EVER.dividedBy(SLICES))) {
        return;
      }
      left -= load.starvation().isPresent() ? 1 : DISCOUNT;
    }
    throw new Finding("5.4", what + " has not ended within " + FOR_EVER);
  }
}
