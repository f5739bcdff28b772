package io.registrar.log.paxos;

/**
 * [For embedders] Identifies one lifetime of a member's disk: random, and never reused. An
 * acceptor's promises and votes belong to its incarnation, because a new disk has none of them.
 */
public record Incarnation(long value) implements Comparable<Incarnation> {
  @Override
  public int compareTo(Incarnation other) {
    return Long.compareUnsigned(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toHexString(value);
  }
}
