package io.registrar.log.internal.runtime.loop;

import static io.registrar.log.internal.runtime.SyncRules.require;

import io.registrar.internal.base.thread.Daemons;
import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

/** Runs a step that waits for a job which the test's own thread is holding. */
final class JobWaiter {
  private final FutureTask<Void> task;

  /** Returns once the step waits for the job, or has ended without waiting. */
  JobWaiter(Mailbox.Step step) {
    task =
        new FutureTask<>(
            () -> {
              step.take();
              return null;
            });
    Thread thread = Daemons.unstarted("waits-for-a-job", task);
    thread.start();
    while (!task.isDone() && !(LockSupport.getBlocker(thread) instanceof Future)) {
      require(!Thread.currentThread().isInterrupted(), "neither waits nor ends", thread);
      LockSupport.parkNanos(50_000);
    }
    VarHandle.acquireFence(); // getBlocker does not by itself show what the step has done so far
  }

  /** Waits for the step's end, and throws what it threw. */
  void join() throws Exception {
    try {
      task.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw e;
    }
  }
}
