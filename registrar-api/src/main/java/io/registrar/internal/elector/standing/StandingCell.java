package io.registrar.internal.elector.standing;

import io.registrar.spi.support.Deadline;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Holds a master's {@link Standing}, into which all its threads report. Thread-safe. */
public final class StandingCell {
  private volatile Standing now;

  /** Awaited in place of the monitor, in which a virtual thread would keep its carrier. */
  private volatile CountDownLatch nextReport = new CountDownLatch(1);

  private volatile UnaryOperator<Standing> present = UnaryOperator.identity();

  public StandingCell(Standing.Rules rules) {
    now = Standing.atStart(rules);
  }

  /**
   * Some facts change too often to be reported, as the copy's age does. The function applies them
   * whenever somebody asks for the standing, and must not block.
   */
  public void completeWith(UnaryOperator<Standing> facts) {
    present = facts;
  }

  /** Returns the standing, including the facts that are not reported. Does not block. */
  public Standing get() {
    return present.apply(now);
  }

  public Standing.Phase phase() {
    return now.phase();
  }

  public synchronized void report(StandingEvent event) {
    CountDownLatch awaited = nextReport;
    CountDownLatch next = new CountDownLatch(1);
    now = now.after(event);
    nextReport = next;
    awaited.countDown();
  }

  /** The first standing that meets the condition, or the last one when time is up. */
  public Standing await(Predicate<Standing> condition, Deadline deadline)
      throws InterruptedException {
    while (true) {
      CountDownLatch next = nextReport; // first, so that no report is missed
      Standing found = get();
      if (condition.test(found) || deadline.hasPassed()) {
        return found;
      }
      next.await(deadline.leftNanos(), TimeUnit.NANOSECONDS);
    }
  }

  /** Returns a reporter that can be muted, for a thread that may outlive its term or storage. */
  public Reporter reporter() {
    return new Reporter();
  }

  /** Passes events on until it is closed, and none after that. */
  public final class Reporter implements Consumer<StandingEvent>, AutoCloseable {
    private boolean closed;

    private Reporter() {}

    @Override
    public synchronized void accept(StandingEvent event) {
      if (!closed) {
        report(event);
      }
    }

    @Override
    public synchronized void close() {
      closed = true;
    }
  }
}
