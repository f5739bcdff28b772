package io.registrar.log.internal.consensus.replication;

import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.paxos.Position;

/**
 * How much a {@link Learner} asks for, and how long it waits for the reply. On a thin link a late
 * reply is usually still on its way, and each further request would queue a copy behind it.
 */
final class FetchPace {
  /** The minimum fetch size in bytes. A reply holds at least one entry, whatever its size. */
  private static final int MIN_BYTES = 16 << 10;

  private final ReplicaConfig config;

  /** How much the next fetch asks for. Within bounds, a miss halves it and a reply doubles it. */
  private int bytes;

  /** The ticks to wait for a reply, before {@link #timeout()} bounds them; 0 at first. */
  private long timeout;

  /** The position from which the latest request asked for entries. */
  private Position asked = Position.ZERO;

  /** The tick of the first request for {@link #asked} since the last reply; -1 if there is none. */
  private long firstAskedAt = -1;

  FetchPace(ReplicaConfig config) {
    this.config = config;
    this.bytes = config.bounds().catchUpBytes();
  }

  int bytes() {
    return bytes;
  }

  /** Notes a request, and returns when its reply is overdue. */
  long ask(Position from, long now) {
    if (firstAskedAt < 0 || !from.equals(asked)) {
      asked = from;
      firstAskedAt = now;
    }
    return now + timeout();
  }

  /** The timeout falls slowly, because a small entry may be followed by a large one. */
  void answered(long now) {
    bytes = Math.min(2 * bytes, config.bounds().catchUpBytes());
    timeout = Math.max(2 * (now - firstAskedAt), timeout() * 3 / 4);
    firstAskedAt = -1;
  }

  void missed() {
    bytes = Math.max(bytes / 2, Math.min(bytes, MIN_BYTES));
    timeout = 2 * timeout();
  }

  private long timeout() {
    return Math.max(2L * config.timing().retry(), Math.min(timeout, config.timing().silence()));
  }
}
