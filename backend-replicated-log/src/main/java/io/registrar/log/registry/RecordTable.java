package io.registrar.log.registry;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@link Rows} by key that change in place, and of which a {@link #view} can be taken at any
 * moment: a part that is changed after a view was taken of it is copied first. So a change costs
 * what it does in a {@link HashMap}, and a view no more than the copies of the parts that change
 * after it.
 *
 * <p>Not thread-safe; but a view that was handed over safely is immutable.
 */
final class RecordTable {
  private static final int PART_BITS = 10;
  private static final int PARTS = 1 << PART_BITS;

  private final List<Map<Key, byte[]>> parts = new ArrayList<>(PARTS);
  private final boolean[] inView = new boolean[PARTS];
  private long bytes;

  RecordTable() {
    for (int i = 0; i < PARTS; i++) {
      parts.add(Map.of());
    }
    Arrays.fill(inView, true);
  }

  /** What the records count for in a batch (rule 2.4). */
  long bytes() {
    return bytes;
  }

  /** Makes the changes of a batch, or adds a chunk's records. The arrays are kept. */
  void apply(PayloadCodec.Split changes) {
    for (byte[] key : changes.deletes()) {
      remove(new Key(key));
    }
    for (byte[] row : changes.puts()) {
      Key key = new Key(row);
      remove(key); // put alone would keep the old key, and with it the old row
      part(key).put(key, row);
      bytes += Rows.countedBytes(row);
    }
  }

  private void remove(Key key) {
    byte[] old = part(key).remove(key);
    if (old != null) {
      bytes -= Rows.countedBytes(old);
    }
  }

  /** All records as they are now; never changes. */
  Iterable<byte[]> view() {
    Arrays.fill(inView, true);
    List<Map<Key, byte[]>> seen = List.copyOf(parts);
    return () -> seen.stream().flatMap(part -> part.values().stream()).iterator();
  }

  private Map<Key, byte[]> part(Key key) {
    int index = key.hash >>> (Integer.SIZE - PART_BITS);
    if (inView[index]) {
      parts.set(index, new HashMap<>(parts.get(index)));
      inView[index] = false;
    }
    return parts.get(index);
  }

  /** The key at the beginning of a row. Comparable, so that colliding ids cost log n, not n. */
  private static final class Key implements Comparable<Key> {
    private final byte[] row;
    private final int length;
    private final int hash;

    Key(byte[] row) {
      this.row = row;
      this.length = Rows.keyLength(row);
      int sum = 0;
      for (int i = 0; i < length; i++) {
        sum = 31 * sum + row[i];
      }
      // Spreads neighbouring ids over the high bits, which pick the part.
      this.hash = sum * 0x9E3779B9;
    }

    @Override
    public int compareTo(Key other) {
      return Arrays.compare(row, 0, length, other.row, 0, other.length);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key that && compareTo(that) == 0;
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
