package io.registrar.record;

import io.registrar.spi.RecordKey;
import java.util.Arrays;
import java.util.List;

/**
 * Sorts entries by id. Reaching an id takes several cache misses, so most comparisons use a number
 * made of the characters that follow the prefix common to all ids.
 */
final class EntryOrder {
  private static final int CHARACTER_BITS = 7;
  private static final int CHARACTERS = 9;
  private static final int NOT_ASCII = 0x7f;

  private EntryOrder() {}

  private record Ranked(long rank, RecordEntry entry) implements Comparable<Ranked> {
    @Override
    public int compareTo(Ranked other) {
      return rank != other.rank ? Long.compare(rank, other.rank) : compare(entry, other.entry);
    }
  }

  static int compare(RecordEntry left, RecordEntry right) {
    return RecordKey.compareIds(left.key().id(), right.key().id());
  }

  /** Sorts a list that is not empty, in place. */
  static void sort(List<RecordEntry> entries) {
    int common = commonPrefix(entries);
    Ranked[] ranked = new Ranked[entries.size()];
    Arrays.setAll(ranked, i -> new Ranked(rank(entries.get(i).key().id(), common), entries.get(i)));
    Arrays.sort(ranked);
    for (int i = 0; i < ranked.length; i++) {
      entries.set(i, ranked[i].entry);
    }
  }

  private static int commonPrefix(List<RecordEntry> entries) {
    String prefix = entries.get(0).key().id();
    for (RecordEntry entry : entries) {
      while (!entry.key().id().startsWith(prefix)) {
        prefix = prefix.substring(0, prefix.length() - 1);
      }
    }
    return prefix.length();
  }

  /** A smaller rank means a smaller id; equal ranks mean nothing. */
  private static long rank(String id, int from) {
    long rank = 0;
    int digit = 0;
    for (int i = from; i < from + CHARACTERS; i++) {
      if (digit != NOT_ASCII) {
        digit = i < id.length() ? Math.min(id.charAt(i), NOT_ASCII) : 0;
      }
      rank = rank << CHARACTER_BITS | digit;
    }
    return rank;
  }
}
