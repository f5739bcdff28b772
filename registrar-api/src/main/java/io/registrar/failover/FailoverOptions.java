package io.registrar.failover;

import java.time.Duration;
import java.util.Optional;

/**
 * [For embedders] Settings for agent re-registration after a failover, and for pruning unreachable
 * and gone agents.
 *
 * @param reregisterTimeout how long an agent has to come back after a recovery
 * @param removalLimit if more than this share of all agents has not come back by then, none is
 *     marked and the master is to stop: it is more likely that something is wrong with the network
 * @param removalRate how fast agents are marked unreachable; absent for all at once
 * @param pruneInterval how often old records are pruned
 * @param maxAge how long an agent that is unreachable or gone is remembered
 * @param maxCount how many agents are remembered as unreachable, and how many as gone
 */
public record FailoverOptions(
    Duration reregisterTimeout,
    RemovalShare removalLimit,
    Optional<RateLimit> removalRate,
    Duration pruneInterval,
    Duration maxAge,
    int maxCount) {
  /**
   * Apache Mesos's defaults: 10 minutes to re-register, no removal or rate limit, pruning every 15
   * minutes, a maximum age of 2 weeks and a maximum count of 102,400.
   */
  public static final FailoverOptions DEFAULT =
      new FailoverOptions(
          Duration.ofMinutes(10),
          RemovalShare.ALL,
          Optional.empty(),
          Duration.ofMinutes(15),
          Duration.ofDays(14),
          100 * 1024);

  /**
   * @throws IllegalArgumentException if a duration is not positive, or the count negative
   */
  public FailoverOptions {
    requirePositive("reregisterTimeout", reregisterTimeout);
    requirePositive("pruneInterval", pruneInterval);
    requirePositive("maxAge", maxAge);
    if (maxCount < 0) {
      throw new IllegalArgumentException("maxCount must be 0 or more; got " + maxCount);
    }
  }

  private static void requirePositive(String name, Duration duration) {
    if (duration.isZero() || duration.isNegative()) {
      throw new IllegalArgumentException(name + " must be positive; got " + duration);
    }
  }
}
