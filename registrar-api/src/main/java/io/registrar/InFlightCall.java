package io.registrar;

import java.time.Duration;
import java.util.List;

/**
 * A storage call that has not returned yet.
 *
 * @param taken the operations in the batch; none if it is a confirmation
 * @param startNanos when the storage was called
 */
record InFlightCall(List<Submission.OfOperation<?>> taken, long startNanos) {
  static InFlightCall toCommit(List<Submission.OfOperation<?>> taken) {
    return new InFlightCall(taken, System.nanoTime());
  }

  static InFlightCall toConfirm() {
    return new InFlightCall(List.of(), System.nanoTime());
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** The failure to report when this call is abandoned for overrunning its timeout. */
  SessionFailure overdue(Duration waited, Duration given) {
    return taken.isEmpty()
        ? SessionFailure.overdueConfirmation(waited, given)
        : SessionFailure.overdueCommit(waited, given);
  }
}
