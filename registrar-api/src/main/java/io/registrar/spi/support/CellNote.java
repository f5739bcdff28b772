package io.registrar.spi.support;

import io.registrar.spi.Candidate;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * The content of an {@link ElectionCell}. The writer and the stamp make each differ from all
 * others.
 *
 * @param writer random for each {@link CellElection}, because a restarted candidate may keep its id
 * @param stamp when it was sent, in nanoseconds of the writer's clock; nothing to any other process
 * @param lease the writer's, in whole milliseconds
 * @param holder empty after a resignation
 */
record CellNote(UUID writer, long stamp, Duration lease, Optional<Candidate> holder) {
  static final Duration SHORTEST_LEASE = Duration.ofMillis(100);
  static final Duration LONGEST_LEASE = Duration.ofHours(1);

  CellNote {
    requireLease(lease);
  }

  static Duration requireLease(Duration lease) {
    if (lease.compareTo(SHORTEST_LEASE) < 0 || lease.compareTo(LONGEST_LEASE) > 0) {
      throw new IllegalArgumentException("a lease must be 100 ms to 1 hour; got " + lease);
    }
    return lease;
  }
}
