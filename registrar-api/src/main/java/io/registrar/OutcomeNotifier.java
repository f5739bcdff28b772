package io.registrar;

import io.registrar.RegistrarObserver.BatchReport;
import io.registrar.RegistrarObserver.Failure;
import io.registrar.internal.OutOfMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Notifies callers and the observer. Futures complete in order on a separate thread, so callbacks
 * never delay a commit; but see {@link #notifyInline}. Called under the writer lock, or by the
 * thread that abandons an overdue storage call.
 */
final class OutcomeNotifier {
  private final Executor asyncExecutor;
  private final RegistrarObserver observer;

  // Written under the writer lock.
  private volatile Executor currentExecutor;

  OutcomeNotifier(Executor thread, RegistrarObserver observer) {
    thread.execute(() -> {}); // starts it now: later the system may have no thread to give
    this.asyncExecutor = completions -> thread.execute(OutOfMemory.retrying(completions));
    this.currentExecutor = asyncExecutor;
    this.observer = observer;
  }

  /** Completes operations inline from now on, because the current thread is the only caller. */
  void notifyInline() {
    currentExecutor = Runnable::run;
  }

  /** Completes operations on the notification thread again. */
  void notifyAsync() {
    currentExecutor = asyncExecutor;
  }

  /** Completes the batch's operations at this version. */
  void answered(PendingBatch pending, long version, Optional<Duration> store) {
    List<Submission.OfOperation<?>> taken = pending.taken();
    List<Runnable> completions = new ArrayList<>(taken.size());
    taken.forEach(operation -> completions.add(operation.settle(version)));
    currentExecutor.execute(() -> completions.forEach(Runnable::run));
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
    currentExecutor.execute(operation.settle(version));
  }

  /** Reports that this registrar was the leader at some point after these requests were made. */
  void confirmed(List<Submission.OfConfirmation> requests) {
    if (!requests.isEmpty()) {
      asyncExecutor.execute(() -> requests.forEach(Submission.OfConfirmation::confirmed));
    }
  }

  /** Completes the submissions exceptionally. */
  void failed(List<? extends Submission> failed, RegistrarException why, Failure failure) {
    List<? extends Submission> submissions = List.copyOf(failed);
    asyncExecutor.execute(() -> submissions.forEach(submission -> submission.fail(why)));
    int operations = submissions.stream().mapToInt(Submission::operations).sum();
    if (operations > 0) {
      observer.failed(failure, operations);
    }
  }
}
