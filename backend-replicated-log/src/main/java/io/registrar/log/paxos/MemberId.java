package io.registrar.log.paxos;

/**
 * [For embedders] A member's operator-assigned id, 1 to 65535. It survives the loss of the member's
 * disk; the {@link Incarnation} does not.
 */
public record MemberId(int value) implements Comparable<MemberId> {
  /** Refuses a number out of range. */
  public MemberId {
    if (value < 1 || value > 65_535) {
      throw new IllegalArgumentException("a member's id is 1 to 65535, not " + value);
    }
  }

  @Override
  public int compareTo(MemberId other) {
    return Integer.compare(value, other.value);
  }

  @Override
  public String toString() {
    return "m" + value;
  }
}
