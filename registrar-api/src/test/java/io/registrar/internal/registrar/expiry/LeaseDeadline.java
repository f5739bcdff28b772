package io.registrar.internal.registrar.expiry;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The latest time at which a dead worker's lease goes, as this package's Javadoc derives it. Its
 * inputs are what the simulation has seen, and not what the library has measured. Times are
 * milliseconds for which masters have led.
 */
final class LeaseDeadline {
  private final long grace;
  private final long threshold;
  private final long leasesPerRound;

  /** The time that the rounds have lost to stalls, by the moment at which each loss ended. */
  private final NavigableMap<Long, Long> lost = new TreeMap<>();

  private long graceBegun;
  private long longestWait;
  private long quietFrom;
  private long longestRound;
  private long mostDead;

  LeaseDeadline(SimulatedWorkers workers, long leasesPerRound) {
    grace = workers.type.grace().toMillis();
    threshold = workers.line();
    this.leasesPerRound = leasesPerRound;
  }

  /** A term begins then, or a stall ends. */
  void graceBegins(long at) {
    graceBegun = Math.max(graceBegun, at);
  }

  void callerWaited(long millis, long until) {
    if (millis > threshold / 4) {
      longestWait = Math.max(longestWait, millis);
      quietFrom = until + 6 * threshold + 100;
    }
  }

  void roundTook(long millis) {
    longestRound = Math.max(longestRound, millis);
  }

  void roundsLost(long millis, long until) {
    if (millis > 0) {
      lost.merge(until, millis, Long::sum);
    }
  }

  void requireMet(List<ExpiryOracle.Write> dead, long led) {
    mostDead = dead.isEmpty() ? 0 : Math.max(mostDead, dead.size());
    for (ExpiryOracle.Write renewal : dead) {
      if (led > of(renewal)) {
        throw new AssertionError(
            "rule 6: " + renewal + " has outlasted " + of(renewal) + " ms led");
      }
    }
  }

  private long of(ExpiryOracle.Write renewal) {
    long due = renewal.led() + renewal.retention();
    long extended = Math.min(due + 16 * longestWait, quietFrom);
    long removable = Math.max(Math.max(due + 4_000, extended), graceBegun + grace);
    long rounds = (mostDead + leasesPerRound - 1) / leasesPerRound;
    long lostSince = lost.tailMap(removable).values().stream().mapToLong(it -> it).sum();
    return removable + longestRound + rounds * (1_000 + 3 * longestRound) + lostSince;
  }
}
