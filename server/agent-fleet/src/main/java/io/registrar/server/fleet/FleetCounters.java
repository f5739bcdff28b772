package io.registrar.server.fleet;

import java.util.ArrayList;
import java.util.List;

/** A fleet's statistics. Written under the fleet's lock; any thread may read them for display. */
final class FleetCounters {
  private static final int MAX_SHOWN = 20;

  volatile long acknowledged;
  volatile long unknown;
  volatile int restarts;
  volatile int inFlight;
  private final List<String> broken = new ArrayList<>();
  private int violationCount;

  /** Records a violation: a response that contradicts an earlier acknowledgement. */
  synchronized void broken(String how) {
    violationCount++;
    if (broken.size() < MAX_SHOWN) {
      broken.add(how);
    }
  }

  /** The number of violations. */
  synchronized int violationCount() {
    return violationCount;
  }

  /** The first violations, up to the display limit. */
  synchronized List<String> broken() {
    return List.copyOf(broken);
  }
}
