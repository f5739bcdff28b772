package io.registrar.internal.registrar.commit;

import io.registrar.RegistrarException;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarObserver.BatchReport;
import io.registrar.RegistrarObserver.Failure;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.calls.CallSite;
import io.registrar.internal.registrar.calls.CallSlot;
import io.registrar.internal.registrar.outcome.Callbacks;
import io.registrar.internal.registrar.outcome.OutcomeFuture;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Notifies callers and the observer. Futures complete in order on a separate thread, so callbacks
 * never delay a commit; but see {@link #notifyInline}. Called under the writer lock, or by the
 * thread that has taken over from a writer that is stuck.
 */
final class OutcomeNotifier {
  private static final Duration OBSERVER_RETURNS_WITHIN = Duration.ofSeconds(1);

  private final Callbacks callbacks;
  private final RegistrarObserver observer;
  private final CallSlot slot;

  // Written under the writer lock.
  private volatile boolean inline;
  private boolean aside;

  OutcomeNotifier(Callbacks callbacks, RegistrarObserver observer, CallSlot slot) {
    this.callbacks = callbacks;
    this.observer = observer;
    this.slot = slot;
  }

  /** Completes operations inline from now on, because the current thread is the only caller. */
  void notifyInline() {
    inline = true;
  }

  /** Completes operations on the notification thread again. */
  void notifyAsync() {
    inline = false;
  }

  /** Keeps the observer off the current thread, for which nobody could take over. */
  void observeAside() {
    aside = true;
  }

  /** Completes the batch's operations at this version. */
  void answered(PendingBatch pending, long version, Optional<Duration> store) {
    List<Submission.OfOperation<?>> taken = pending.taken();
    List<OutcomeFuture<?>> settled = new ArrayList<>(taken.size());
    taken.forEach(operation -> settled.add(operation.settle(version)));
    deliver(settled);
    BatchReport report =
        new BatchReport(
            taken.size(),
            pending.unchanged(),
            pending.refused(),
            pending.keys(),
            pending.countedBytes(),
            store);
    observe(() -> observer.answered(report));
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

  /** Completes the submissions exceptionally, except those that have their answer. */
  void failed(List<? extends Submission> failed, RegistrarException why, Failure failure) {
    int operations = settle(failed, why);
    callbacks.deliver(promises(failed));
    if (operations > 0) {
      observe(() -> observer.failed(failure, operations));
    }
  }

  private static int settle(List<? extends Submission> failed, RegistrarException why) {
    int operations = 0;
    for (Submission submission : failed) {
      operations += submission.promise().settleExceptionally(why) ? submission.operations() : 0;
    }
    return operations;
  }

  private void observe(Runnable call) {
    if (aside) {
      Thread observing = Daemons.start("registrar-observer", call);
      Uninterruptibly.await(
          Deadline.after(OBSERVER_RETURNS_WITHIN),
          (time, unit) -> {
            unit.timedJoin(observing, time);
            return !observing.isAlive();
          });
      return;
    }
    slot.enter(CallSite.OBSERVER);
    try {
      call.run();
    } finally {
      slot.leave();
    }
  }

  private static List<OutcomeFuture<?>> promises(List<? extends Submission> submissions) {
    return submissions.stream().<OutcomeFuture<?>>map(Submission::promise).toList();
  }
}
