package io.registrar.spring.internal.forward;

import org.springframework.util.unit.DataSize;

/**
 * The bytes that all {@link KeptBody kept bodies} of an instance may hold together. Thread-safe.
 */
final class BodyBudget {
  /** This many bytes of each body are not counted, so a large body cannot starve small ones. */
  static final int FREE = 16 * 1024;

  private static final int LONGEST_ARRAY = Integer.MAX_VALUE - 8;

  private final long limit;
  private long taken;

  BodyBudget(DataSize limit) {
    this.limit = Math.min(limit.toBytes(), LONGEST_ARRAY - FREE);
  }

  /** Parsing a body takes a few times its size. */
  static DataSize defaultLimit() {
    return DataSize.ofBytes(Math.min(32 << 20, Runtime.getRuntime().maxMemory() / 8));
  }

  /** The most that one body may have, if there is no other. */
  int largest() {
    return (int) limit + FREE;
  }

  /** Reserves or frees bytes for a resized buffer. Returns false if that exceeds the limit. */
  synchronized boolean resize(long from, long to) {
    long more = Math.max(0, to - FREE) - Math.max(0, from - FREE);
    if (taken + more > limit) {
      return false;
    }
    taken += more;
    return true;
  }
}
