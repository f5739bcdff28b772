package io.registrar.campaign.ioerrors;

import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Polls seldom, because dozens of cases wait side by side. */
final class Waits {
  private static final int POLL_MILLIS = 250;

  private Waits() {}

  /** Whether the condition comes true in time. It is asked once more when the time is over. */
  static boolean within(int seconds, BooleanSupplier condition) {
    Deadline end = Deadline.after(Duration.ofSeconds(seconds));
    while (!end.hasPassed()) {
      if (condition.getAsBoolean()) {
        return true;
      }
      pause(POLL_MILLIS);
    }
    return condition.getAsBoolean();
  }

  static void pause(int millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the case was interrupted", e);
    }
  }
}
