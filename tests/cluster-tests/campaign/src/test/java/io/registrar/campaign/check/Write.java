package io.registrar.campaign.check;

/**
 * A change of one cell. A cell's value is the number of the write that set it, or 0 if it is empty.
 *
 * @param number unique, from 1
 * @param expected the value that the cell must have, or {@link #ANY}
 * @param bytes how much padding to store, or {@link #REMOVE}
 */
public record Write(long number, int cell, long expected, int bytes) {
  public static final long ANY = -1;
  public static final int REMOVE = -1;

  /** At first, one in this many is sent under a key, and may be sent again. */
  static final int KEYED_EVERY = 8;

  /** Ever fewer have one, so that the receipts of a long campaign do not look like a leak. */
  public static boolean hasKey(long number) {
    return number % (KEYED_EVERY * (1 + number / 50_000)) == 0;
  }

  public boolean hasKey() {
    return hasKey(number);
  }
}
