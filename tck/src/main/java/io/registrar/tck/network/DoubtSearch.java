package io.registrar.tck.network;

import io.registrar.tck.network.FaultTrial.Passed;
import io.registrar.tck.network.FaultTrial.Result;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;

/**
 * Searches for the request at which an outage leaves a commit of one size in doubt, from the last
 * request back. The next trial begins with the one that was found. Thread-safe.
 */
final class DoubtSearch {
  private final IntSupplier counter;
  private int requests;

  /** How many requests follow the one at which the commit takes effect. */
  private volatile int afterTheEffect;

  /** The counter makes such a commit without a fault, and answers how many requests it sent. */
  DoubtSearch(IntSupplier counter) {
    this.counter = counter;
  }

  /** Runs the trial with different request numbers until it reaches its start state. */
  Passed run(IntFunction<Passed> trial) {
    int count = requests();
    int first = afterTheEffect;
    Passed passed = new Passed(Result.UNPREPARED, 0);
    for (int n = 0; n < count && passed.result() == Result.UNPREPARED; n++) {
      int after = (first + n) % count;
      passed = trial.apply(count - after);
      afterTheEffect = passed.result() == Result.UNPREPARED ? first : after;
    }
    return passed;
  }

  private synchronized int requests() {
    if (requests == 0) {
      requests = counter.getAsInt();
    }
    return requests;
  }
}
