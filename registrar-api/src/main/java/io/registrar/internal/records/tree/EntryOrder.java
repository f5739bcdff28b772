package io.registrar.internal.records.tree;

import io.registrar.spi.RecordKey;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sorts entries by id. Reaching an id takes several cache misses, so it sorts numbers instead. Each
 * holds the characters that follow the prefix common to all ids, and then the entry's index.
 */
final class EntryOrder {
  private static final int CHARACTER_BITS = 7;
  private static final int NOT_ASCII = 0x7f;

  private EntryOrder() {}

  /**
   * Sorts in place; in linear time if the entries are in order.
   *
   * @throws IllegalArgumentException if an id occurs twice
   */
  static void sort(List<? extends TreeEntry> entries) {
    if (firstOutOfOrder(entries) == null) {
      return;
    }
    long[] ranks = sortByRank(entries);
    if (ranks[0] == ranks[ranks.length - 1]) {
      sortByComparing(entries);
      return;
    }
    int from = 0;
    for (int to = 1; to <= ranks.length; to++) {
      if (to == ranks.length || ranks[to] != ranks[from]) {
        if (to - from > 1) {
          sort(entries.subList(from, to));
        }
        from = to;
      }
    }
  }

  /** Returns the ranks in the entries' new order. */
  private static <E extends TreeEntry> long[] sortByRank(List<E> entries) {
    @SuppressWarnings("unchecked") // the array does not leave this class
    E[] unsorted = (E[]) entries.toArray(new TreeEntry[0]);
    int indexBits = Integer.SIZE - Integer.numberOfLeadingZeros(unsorted.length);
    int from = commonPrefix(unsorted);
    int to = from + (Long.SIZE - 1 - indexBits) / CHARACTER_BITS;
    long[] numbers = new long[unsorted.length];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = rank(unsorted[i].key().id(), from, to) << indexBits | i;
    }
    Arrays.sort(numbers);
    for (int i = 0; i < numbers.length; i++) {
      entries.set(i, unsorted[(int) (numbers[i] & ((1L << indexBits) - 1))]);
      numbers[i] >>= indexBits;
    }
    return numbers;
  }

  private static void sortByComparing(List<? extends TreeEntry> entries) {
    entries.sort(EntryOrder::compare);
    TreeEntry repeated = firstOutOfOrder(entries);
    if (repeated != null) {
      throw new IllegalArgumentException("the record " + repeated.key() + " occurs twice");
    }
  }

  private static @Nullable TreeEntry firstOutOfOrder(List<? extends TreeEntry> entries) {
    for (int i = 1; i < entries.size(); i++) {
      if (compare(entries.get(i - 1), entries.get(i)) >= 0) {
        return entries.get(i);
      }
    }
    return null;
  }

  private static int compare(TreeEntry left, TreeEntry right) {
    return RecordKey.compareIds(left.key().id(), right.key().id());
  }

  private static int commonPrefix(TreeEntry[] entries) {
    String prefix = entries[0].key().id();
    for (TreeEntry entry : entries) {
      while (!entry.key().id().startsWith(prefix)) {
        prefix = prefix.substring(0, prefix.length() - 1);
      }
    }
    return prefix.length();
  }

  /** A smaller rank means a smaller id; equal ranks mean nothing. */
  private static long rank(String id, int from, int to) {
    long rank = 0;
    int digit = 0;
    for (int i = from; i < to; i++) {
      if (digit != NOT_ASCII) {
        digit = i < id.length() ? Math.min(id.charAt(i), NOT_ASCII) : 0;
      }
      rank = rank << CHARACTER_BITS | digit;
    }
    return rank;
  }
}
