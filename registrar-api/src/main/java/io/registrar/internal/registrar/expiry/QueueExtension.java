package io.registrar.internal.registrar.expiry;

import java.util.ArrayList;
import java.util.List;

/**
 * For how long one type's records outlast their retention, because the writer's queue may hold up
 * their renewals. Step 5 of this package's Javadoc derives the numbers. Moments are milliseconds
 * since the term began.
 *
 * @param thresholdMillis the type's threshold T: the longest wait that does not count as a stall
 * @param waits the longest wait that still counts, then the longest since that one, and so on. The
 *     list is empty unless the first exceeds {@link #harmlessMillis}
 */
record QueueExtension(long thresholdMillis, List<Wait> waits) {
  /**
   * An extension is this many times the longest wait, so it covers this many waits in the queue
   * between two renewals of a lease.
   */
  private static final int TURNS = 16;

  /**
   * The end of each wait is rounded up to a multiple of this, so that {@link #waits} stays short
   * while the writer's queue drains.
   */
  private static final long STEP_MILLIS = 100;

  record Wait(long millis, long endedAtMillis) {}

  static QueueExtension none(long thresholdMillis) {
    return new QueueExtension(thresholdMillis, List.of());
  }

  /** Waits up to this length fit into the retention, and begin no extension. */
  static long harmlessMillis(long thresholdMillis) {
    return thresholdMillis / 4;
  }

  /**
   * The time between two renewals that is spent outside the queue: the worker's pause, and the
   * commits.
   */
  static long outsideMillis(long thresholdMillis) {
    return 2 * thresholdMillis;
  }

  /**
   * The longest wait that need not be noted. While an extension lasts, every wait must be noted,
   * because even a short one makes the extension last longer.
   */
  long ignoredMillis() {
    return waits.isEmpty() ? harmlessMillis(thresholdMillis) : 0;
  }

  QueueExtension afterWait(long millis, long nowMillis) {
    // Drop the waits that had stopped counting before this one began, or this one would make them
    // count again.
    List<Wait> counting = countingAt(nowMillis - millis);
    long endedAtMillis = nowMillis + Math.floorMod(-nowMillis, STEP_MILLIS);
    if (counting.size() == waits.size() && covers(millis, endedAtMillis)) {
      return this; // the usual case on a busy writer, which should not pay for a copy of the list
    }
    List<Wait> longer = new ArrayList<>(counting);
    longer.removeIf(it -> it.millis <= millis);
    if (longer.isEmpty()
        ? millis > harmlessMillis(thresholdMillis)
        : longer.get(longer.size() - 1).endedAtMillis < endedAtMillis) {
      longer.add(new Wait(millis, endedAtMillis));
    }
    return new QueueExtension(thresholdMillis, longer);
  }

  /**
   * Whether this wait changes nothing: it is too short to begin an extension, or a wait at least as
   * long has the same rounded end.
   */
  private boolean covers(long millis, long endedAtMillis) {
    if (waits.isEmpty()) {
      return millis <= harmlessMillis(thresholdMillis);
    }
    Wait last = waits.get(waits.size() - 1);
    return millis <= last.millis && endedAtMillis == last.endedAtMillis;
  }

  /**
   * Returns the length of the extension at that moment. The result may be too short until all waits
   * that had begun by then have been noted.
   */
  long millisAt(long momentMillis) {
    List<Wait> counting = countingAt(momentMillis);
    return counting.isEmpty() ? 0 : TURNS * counting.get(0).millis;
  }

  /**
   * Returns the waits that still extend the retention at that moment. A wait does so until every
   * living worker has had the time to renew after it.
   */
  private List<Wait> countingAt(long momentMillis) {
    long longestSinceMillis = 0;
    int first = waits.size();
    while (first > 0
        && momentMillis - waits.get(first - 1).endedAtMillis
            <= outsideMillis(thresholdMillis) + TURNS * longestSinceMillis) {
      first--;
      longestSinceMillis = waits.get(first).millis;
    }
    return longestSinceMillis > harmlessMillis(thresholdMillis)
        ? waits.subList(first, waits.size())
        : List.of();
  }
}
