package io.registrar.record.internal.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The elements of a JSON array or the entries of an object, in the bytes that hold them. */
final class Members {
  private record Member(byte[] json, @Nullable Object key) {}

  private final byte[] text;
  private final int start;
  private final List<byte[]> members = new ArrayList<>();

  /** Finds those between the offsets, where a comma after a type's id may come first. */
  Members(byte[] text, int start, int end) {
    this.text = text;
    this.start = start < end && text[start] == ',' ? start + 1 : start;
    int from = this.start;
    int depth = 0;
    for (int i = from; i < end; i++) {
      byte next = text[i];
      if (next == '"') {
        do {
          i += text[i] == '\\' ? 2 : 1;
        } while (i < end && text[i] != '"');
      } else if (next == '[' || next == '{') {
        depth++;
      } else if (next == ']' || next == '}') {
        depth--;
      } else if (next == ',' && depth == 0) {
        members.add(Arrays.copyOfRange(text, from, i));
        from = i + 1;
      }
    }
    members.add(Arrays.copyOfRange(text, from, end));
  }

  /**
   * Sorts them in their place.
   *
   * @param all the set or map that they stand for
   * @param names those of a map's entries, which a serializer may have filtered or sorted
   */
  void sortAs(Object all, List<String> names) {
    if (all instanceof Map<?, ?> map) {
      boolean ofTexts = map.keySet().iterator().next() instanceof String;
      sortBy(ofTexts ? names.toArray() : map.keySet().toArray());
    } else if (members.size() == ((Set<?>) all).size()) { // or a serializer has given it a form
      members.sort(Arrays::compareUnsigned);
    }
    int at = start;
    for (byte[] member : members) {
      if (at > start) {
        text[at++] = ',';
      }
      System.arraycopy(member, 0, text, at, member.length);
      at += member.length;
    }
  }

  @SuppressWarnings("unchecked") // checked by areComparable
  private void sortBy(@Nullable Object[] keys) {
    if (keys.length != members.size() || !areComparable(keys)) {
      members.sort(Arrays::compareUnsigned);
      return;
    }
    Member[] sorted = new Member[keys.length];
    Arrays.setAll(sorted, i -> new Member(members.get(i), keys[i]));
    Arrays.sort(sorted, Comparator.comparing(member -> (Comparable<Object>) member.key));
    for (int i = 0; i < sorted.length; i++) {
      members.set(i, sorted[i].json);
    }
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
