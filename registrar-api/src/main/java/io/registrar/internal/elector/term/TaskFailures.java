package io.registrar.internal.elector.term;

import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import org.slf4j.Logger;

/** Reports the failed runs of one periodic task in one term. Not thread-safe. */
final class TaskFailures implements AutoCloseable {
  /** Successes between failures do not count as a recovery, or each failure would log a stack. */
  private static final Duration RECOVERED_AFTER = Duration.ofMinutes(1);

  private final String task;
  private final ForeignCalls calls;
  private final DeduplicatedWarning warning;

  /** A minute after the last failure. Only a success from then on ends the warning. */
  private Deadline recovered = Deadline.after(Duration.ZERO);

  TaskFailures(String task, Logger log, ForeignCalls calls) {
    this.task = task;
    this.calls = calls;
    this.warning = new DeduplicatedWarning(log);
  }

  void failed(Throwable failure) {
    recovered = Deadline.after(RECOVERED_AFTER);
    calls.taskFailed(this, failure);
    warning.warn(task + " has failed, and runs again", failure);
  }

  void succeeded() {
    calls.forgetTask(this);
    if (recovered.hasPassed()) {
      warning.ended(task + " works again");
    }
  }

  @Override
  public void close() {
    calls.forgetTask(this);
  }

  @Override
  public String toString() {
    return task;
  }
}
