package io.registrar.campaign.check;

/**
 * All records in brief.
 *
 * @param position how many writes have taken effect
 * @param chain a hash of those writes, in their order
 * @param cells the sum of {@link #share} over all cells
 */
public record State(long position, long chain, long cells) {
  public static final State EMPTY = new State(0, 0, 0);

  public static long chained(long chain, long write) {
    return mix(chain + write);
  }

  public static long share(int cell, long value, int bytes) {
    return mix(mix(mix(value) + cell) + bytes);
  }

  private static long mix(long value) {
    long product = (value + 1) * 0x9E3779B97F4A7C15L;
    return product ^ product >>> 29;
  }
}
