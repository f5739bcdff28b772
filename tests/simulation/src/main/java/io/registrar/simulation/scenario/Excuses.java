package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.SECOND;

import io.registrar.simulation.Run;

/** What the faults allow. Only promises for which the manual has an exception may ask. */
final class Excuses {
  /** A fault's late messages, timeouts and pauses before a retry last this long. */
  private static final long AFTERMATH = 25 * SECOND;

  boolean clocksWereWrong;
  boolean timersMayBeEarly;
  long timersMayBeLateUntil;

  private final Run run;
  private int hindrances;
  private long endedAt = -AFTERMATH;

  Excuses(Run run) {
    this.run = run;
  }

  /** Runs a fault that may keep an instance from working although it is up. */
  void hinder(Run.Task fault) throws Exception {
    hindrances++;
    fault.run();
    hindrances--;
    endedAt = run.now();
  }

  /** Whether the caller's fault has been the only hindrance of late. */
  boolean isOnlyHindrance() {
    return hindrances == 1 && endedAt + AFTERMATH <= run.now();
  }

  long hinderedUntil() {
    return (hindrances > 0 ? run.now() : endedAt) + AFTERMATH;
  }
}
