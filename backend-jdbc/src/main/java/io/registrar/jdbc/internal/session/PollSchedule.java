package io.registrar.jdbc.internal.session;

import io.registrar.jdbc.internal.connection.PollIntervals;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** When a feed polls next. Other reads of the head advance or postpone that. Thread-safe. */
final class PollSchedule {
  private final PollIntervals intervals;
  private Deadline due = Deadline.after(Duration.ZERO);
  private Deadline busy = due;

  /** Limits the rate of polls that readers can cause. */
  private Deadline earliest = due;

  private long newestRead;
  private boolean ended;

  PollSchedule(PollIntervals intervals) {
    this.intervals = intervals;
  }

  /** Waits until a poll is due or the feed is closed; false if the time has passed first. */
  synchronized boolean await(long time, TimeUnit unit) throws InterruptedException {
    Deadline end = Deadline.after(Duration.ofNanos(unit.toNanos(time)));
    while (!ended && !due.hasPassed() && !end.hasPassed()) {
      TimeUnit.NANOSECONDS.timedWait(this, Math.min(due.leftNanos(), end.leftNanos()));
    }
    return ended || due.hasPassed();
  }

  synchronized void pollBegins() {
    newestRead = 0;
    earliest = Deadline.after(PollIntervals.DEFAULT.busy());
    due = Deadline.after(busy.hasPassed() ? intervals.idle() : intervals.busy());
  }

  /**
   * Notes a step of the feed.
   *
   * @param head the version at which its poll found the registry
   */
  synchronized void delivered(long version, long head) {
    busy = Deadline.after(Duration.ofSeconds(1));
    earliest = Deadline.after(PollIntervals.DEFAULT.busy());
    due = version < Math.max(head, newestRead) ? earliest : Deadline.after(intervals.busy());
  }

  /** A read has found a later version than the feed's, and its caller may wait for the feed. */
  synchronized void behind(long version) {
    newestRead = Math.max(newestRead, version);
    due = earliest;
    notifyAll();
  }

  /** A read has found what the last poll did, and so counts as a poll. */
  synchronized void unchanged() {
    if (newestRead == 0 && busy.hasPassed()) {
      due = Deadline.after(intervals.afterRead());
    }
  }

  synchronized void end() {
    ended = true;
    notifyAll();
  }

  synchronized boolean hasEnded() {
    return ended;
  }
}
