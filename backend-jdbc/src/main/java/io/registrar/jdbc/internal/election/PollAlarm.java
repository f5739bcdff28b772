package io.registrar.jdbc.internal.election;

import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Cuts candidates' pauses short. A ring during a poll counts for the next pause. Thread-safe. */
final class PollAlarm {
  private long rings;

  /** To be read before a poll. */
  synchronized long rings() {
    return rings;
  }

  synchronized void ring() {
    rings++;
    notifyAll();
  }

  /** Pauses, and returns whether it has rung more often than {@code heard}. */
  synchronized boolean await(long heard, Duration pause) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    Deadline end = Deadline.after(pause);
    while (rings == heard && !end.hasPassed()) {
      TimeUnit.NANOSECONDS.timedWait(this, end.leftNanos());
    }
    return rings != heard;
  }
}
