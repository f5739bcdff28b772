package io.registrar.spring.internal.forward;

import java.time.Duration;

/** A gate in which one request runs, for the tests of other packages. */
public final class BusyGate {
  public final WriteGate gate = new WriteGate(() -> true, Duration.ofDays(1), Duration.ZERO);

  public BusyGate() {
    gate.enter();
  }

  public boolean isClosed() {
    boolean admitted = gate.enter();
    if (admitted) {
      gate.leave();
    }
    return !admitted;
  }

  public void endRequest() {
    gate.leave();
  }
}
