package io.registrar.tck;

import io.registrar.tck.OutcomeRules.Outcome;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.MachineLoad;
import io.registrar.tck.history.Finding;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Makes a commit on another thread, because an engine may wait for stalled replicas for ever. */
final class StalledCommit {
  /** Load does not explain a commit that is this late. */
  private static final Duration NEVER = Duration.ofSeconds(320);

  private StalledCommit() {}

  /** Returns the commit's reported outcome; fails under rule 5.4 if the commit hangs. */
  static Outcome make(Callable<Outcome> commit, Duration timeout) throws Exception {
    MachineLoad load = MachineLoad.watch();
    try (Workers workers = new Workers()) {
      Future<Outcome> told = workers.start(commit);
      Duration limit = timeout.plus(Deadline.scaled(OutcomeRules.MARGIN));
      if (!endsWithin(told, limit)
          && (load.starvation().isEmpty() || !endsWithin(told, Deadline.scaled(NEVER)))) {
        throw new Finding(
            "5.4",
            "a commit with a timeout of " + timeout + " still waits for replicas after " + limit);
      }
      return Workers.result(told);
    }
  }

  private static boolean endsWithin(Future<Outcome> told, Duration time)
      throws InterruptedException {
    try {
      told.get(time.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException rethrownWithTheResult) {
      return true;
    } catch (TimeoutException late) {
      return false;
    }
  }
}
