package io.registrar.internal.commit;

import io.registrar.RegistrarObserver.Failure;
import io.registrar.Termination;
import io.registrar.internal.expiry.Stalls;
import io.registrar.internal.recovery.Setup;
import org.jspecify.annotations.Nullable;

/** Queues submissions for the writer, or fails them if it is busy or has ended. Thread-safe. */
final class Intake {
  private final SubmissionQueue queue;
  private final RegistrarStatus status;
  private final Stalls stalls;
  private final Setup setup;
  private volatile boolean closing;

  Intake(SubmissionQueue queue, RegistrarStatus status, Stalls stalls, Setup setup) {
    this.queue = queue;
    this.status = status;
    this.stalls = stalls;
    this.setup = setup;
  }

  boolean isClosing() {
    return closing;
  }

  /** Accepts nothing more. What is queued will still be committed. */
  void close() {
    closing = true;
    queue.close();
  }

  /** Queues the registrar's own work. No caller waits for it, so a refusal is not counted. */
  void submitOwn(Submission submission) {
    Termination reason = whyNoMore();
    if (reason != null) {
      submission.promise().completeExceptionally(TopPackage.access().ended(reason));
    } else {
      queue.add(submission);
      refuseLate();
    }
  }

  void submit(Submission submission) {
    Termination reason = whyNoMore();
    if (reason != null) {
      refuse(submission, reason);
    } else if (!queue.offer(submission)) {
      stalls.failed();
      setup.observer().failed(Failure.BUSY, submission.operations());
      submission
          .promise()
          .completeExceptionally(
              TopPackage.access()
                  .busy(
                      "the registrar's queue is full with "
                          + setup.options().queueCapacity()
                          + " operations"));
    } else {
      refuseLate();
    }
  }

  /** Null while submissions are accepted. */
  private @Nullable Termination whyNoMore() {
    Termination reason = status.termination();
    return reason == null && closing ? SessionFailure.CLOSED : reason;
  }

  /** It may have terminated concurrently, and after its final drain. */
  private void refuseLate() {
    Termination reason = status.termination();
    if (reason != null) {
      for (Submission late : queue.drain()) {
        refuse(late, reason);
      }
    }
  }

  private void refuse(Submission submission, Termination reason) {
    setup.observer().failed(Failure.ENDED, submission.operations());
    submission.promise().completeExceptionally(TopPackage.access().ended(reason));
  }
}
