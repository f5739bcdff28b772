package io.registrar.log.paxos;

/** [For embedders] A log index. The first entry is at 1; 0 represents the bootstrap record. */
public record Position(long value) implements Comparable<Position> {
  /** Before the first entry. */
  public static final Position ZERO = new Position(0);

  /** Refuses a position below zero. */
  public Position {
    if (value < 0) {
      throw new IllegalArgumentException("position must not be negative: " + value);
    }
  }

  /** The next position. */
  public Position next() {
    return new Position(Math.addExact(value, 1));
  }

  /** The previous position. Must not be called on {@link #ZERO}. */
  public Position previous() {
    return new Position(value - 1);
  }

  /** Whether this comes after the other. */
  public boolean isAfter(Position other) {
    return value > other.value;
  }

  public static Position max(Position a, Position b) {
    return a.isAfter(b) ? a : b;
  }

  @Override
  public int compareTo(Position other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return "#" + value;
  }
}
