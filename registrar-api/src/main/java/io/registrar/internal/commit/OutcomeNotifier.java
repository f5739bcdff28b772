package io.registrar.internal.commit;

import io.registrar.RegistrarException;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarObserver.BatchReport;
import io.registrar.RegistrarObserver.Failure;
import io.registrar.internal.outcome.Callbacks;
import io.registrar.internal.outcome.OutcomeFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Notifies callers and the observer. Futures complete in order on a separate thread, so callbacks
 * never delay a commit; but see {@link #notifyInline}. Called under the writer lock, or by the
 * thread that abandons an overdue storage call.
 */
final class OutcomeNotifier {
  private final Callbacks callbacks;
  private final RegistrarObserver observer;

  // Written under the writer lock.
  private volatile boolean inline;

  OutcomeNotifier(Callbacks callbacks, RegistrarObserver observer) {
    this.callbacks = callbacks;
    this.observer = observer;
  }

  /** Completes operations inline from now on, because the current thread is the only caller. */
  void notifyInline() {
    inline = true;
  }

  /** Completes operations on the notification thread again. */
  void notifyAsync() {
    inline = false;
  }

  /** Completes the batch's operations at this version. */
  void answered(PendingBatch pending, long version, Optional<Duration> store) {
    List<Submission.OfOperation<?>> taken = pending.taken();
    List<OutcomeFuture<?>> settled = new ArrayList<>(taken.size());
    taken.forEach(operation -> settled.add(operation.settle(version)));
    deliver(settled);
    observer.answered(
        new BatchReport(
            taken.size(),
            pending.unchanged(),
            pending.refused(),
            pending.keys(),
            pending.countedBytes(),
            store));
  }

  /** Completes a refused operation at this version. */
  void refused(Submission.OfOperation<?> operation, long version) {
    deliver(List.of(operation.settle(version)));
  }

  private void deliver(List<OutcomeFuture<?>> settled) {
    if (inline) {
      settled.forEach(OutcomeFuture::deliver);
    } else {
      callbacks.deliver(settled);
    }
  }

  /** Reports that this registrar was the leader at some point after these requests were made. */
  void confirmed(List<Submission.OfConfirmation> requests) {
    if (!requests.isEmpty()) {
      requests.forEach(request -> request.promise().settle(true));
      callbacks.deliver(promises(requests));
    }
  }

  /** Completes the submissions exceptionally. */
  void failed(List<? extends Submission> failed, RegistrarException why, Failure failure) {
    failed.forEach(submission -> submission.promise().settleExceptionally(why));
    callbacks.deliver(promises(failed));
    int operations = failed.stream().mapToInt(Submission::operations).sum();
    if (operations > 0) {
      observer.failed(failure, operations);
    }
  }

  private static List<OutcomeFuture<?>> promises(List<? extends Submission> submissions) {
    return submissions.stream().<OutcomeFuture<?>>map(Submission::promise).toList();
  }
}
