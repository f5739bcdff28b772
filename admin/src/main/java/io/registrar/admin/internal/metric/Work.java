package io.registrar.admin.internal.metric;

import java.util.Optional;

/**
 * A registrar's activity during one interval.
 *
 * @param operationsPerSecond how many operations were answered
 * @param commits how long commits took, if there were any
 */
public record Work(double operationsPerSecond, Optional<Commits> commits) {
  /**
   * How long commits took, in milliseconds.
   *
   * @param p50 the median
   * @param p99 the 99th percentile
   */
  public record Commits(double p50, double p99) {}
}
