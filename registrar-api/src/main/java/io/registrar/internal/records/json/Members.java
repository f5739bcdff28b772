package io.registrar.internal.records.json;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The elements of a JSON array or the entries of an object, in the bytes that hold them. */
final class Members {
  private final byte[] text;
  private final int start;
  private final byte[] unsorted;

  /** Member i of {@link #unsorted} runs from {@code begins[i]} to the comma before the next. */
  private int[] begins = new int[8];

  private int count;

  /** Finds those between the offsets, where a comma after a type's id may come first. */
  Members(byte[] text, int start, int end) {
    this.text = text;
    this.start = start < end && text[start] == ',' ? start + 1 : start;
    byte[] json = Arrays.copyOfRange(text, this.start, end);
    unsorted = json;
    int depth = 0;
    for (int i = 0; i < json.length; i++) {
      byte next = json[i];
      if (next == '"') {
        do {
          i += json[i] == '\\' ? 2 : 1;
        } while (i < json.length && json[i] != '"');
      } else if (next == '[' || next == '{') {
        depth++;
      } else if (next == ']' || next == '}') {
        depth--;
      } else if (next == ',' && depth == 0) {
        endMemberAt(i);
      }
    }
    endMemberAt(json.length);
  }

  private void endMemberAt(int end) {
    if (++count == begins.length) {
      begins = Arrays.copyOf(begins, 2 * count);
    }
    begins[count] = end + 1;
  }

  /**
   * Sorts them in their place.
   *
   * @param all the set or map that they stand for
   * @param names those of a map's entries, which a serializer may have filtered or sorted
   */
  @SuppressWarnings("unchecked") // checked by areComparable
  void sortAs(Object all, List<String> names) {
    if (all instanceof Map<?, ?> map) {
      Object[] keys =
          (map.keySet().iterator().next() instanceof String ? names : map.keySet()).toArray();
      sort(
          keys.length == count && areComparable(keys)
              ? (one, other) -> ((Comparable<Object>) keys[one]).compareTo(keys[other])
              : this::compareBytes);
    } else if (count == ((Set<?>) all).size()) { // or a serializer has given it a form
      sort(this::compareBytes);
    }
  }

  private void sort(Comparator<Integer> by) {
    Integer[] order = new Integer[count];
    for (int i = 0; i < count; i++) {
      order[i] = i;
    }
    Arrays.sort(order, by);
    int at = start;
    for (int member : order) {
      if (at > start) {
        text[at++] = ',';
      }
      int length = end(member) - begins[member];
      System.arraycopy(unsorted, begins[member], text, at, length);
      at += length;
    }
  }

  private int compareBytes(int one, int other) {
    return Arrays.compareUnsigned(
        unsorted, begins[one], end(one), unsorted, begins[other], end(other));
  }

  private int end(int member) {
    return begins[member + 1] - 1;
  }

  private static boolean areComparable(@Nullable Object[] keys) {
    for (Object key : keys) {
      if (!(key instanceof Comparable)
          || classOf(key) != classOf(Objects.requireNonNull(keys[0]))) {
        return false;
      }
    }
    return true;
  }

  private static Class<?> classOf(Object key) {
    return key instanceof Enum<?> constant ? constant.getDeclaringClass() : key.getClass();
  }
}
