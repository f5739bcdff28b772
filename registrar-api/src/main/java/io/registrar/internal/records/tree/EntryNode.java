package io.registrar.internal.records.tree;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable node of an {@link EntryTree}: slots in order, each with an id. A leaf's slots are
 * entries. A branch's slots are nodes, and the id of each but the first separates it from the one
 * before: all ids in it are at least that, all before it are less.
 *
 * <p>The ids are packed into one string, so a search in a large tree misses the processor's cache a
 * few times for each node instead of for each comparison.
 */
final class EntryNode {
  private final String ids;
  // The id of slot i runs from starts[i] to starts[i + 1].
  private final int[] starts;
  private final Object[] slots;
  // The hash code of each id of a leaf; null in a branch.
  private final int @Nullable [] hashes;

  private EntryNode(String ids, int[] starts, Object[] slots, int @Nullable [] hashes) {
    this.ids = ids;
    this.starts = starts;
    this.slots = slots;
    this.hashes = hashes;
  }

  /** A node of these entries, or of these nodes. */
  static EntryNode of(List<?> sorted) {
    Object[] slots = sorted.toArray();
    StringBuilder ids = new StringBuilder();
    int[] starts = new int[slots.length + 1];
    int[] hashes = slots.length > 0 && slots[0] instanceof EntryNode ? null : new int[slots.length];
    for (int i = 0; i < slots.length; i++) {
      String id = idOf(slots[i]);
      starts[i + 1] = ids.append(id).length();
      if (hashes != null) {
        hashes[i] = id.hashCode();
      }
    }
    return new EntryNode(ids.toString(), starts, slots, hashes);
  }

  boolean isLeaf() {
    return hashes != null;
  }

  /**
   * The slot of a leaf that has this id, or -1. A search in the ids would wait for memory at each
   * step, whereas the hashes are fetched at once.
   */
  int indexOf(String id) {
    int[] all = Objects.requireNonNull(hashes);
    int hash = id.hashCode();
    for (int i = 0; i < all.length; i++) {
      if (all[i] == hash && id.equals(((TreeEntry) slots[i]).key().id())) {
        return i;
      }
    }
    return -1;
  }

  int width() {
    return slots.length;
  }

  Object slot(int index) {
    return slots[index];
  }

  /** The last slot whose id is not greater than this one, or else the first. */
  int floor(String id) {
    int low = 0;
    int high = slots.length - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (compare(id, middle) >= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** As {@link RecordKey#compareIds}, of an id and that of a slot. */
  int compare(String id, int index) {
    int start = starts[index];
    int length = starts[index + 1] - start;
    int shared = Math.min(length, id.length());
    for (int i = 0; i < shared; i++) {
      char left = id.charAt(i);
      char right = ids.charAt(start + i);
      if (left != right) {
        return rank(left) - rank(right);
      }
    }
    return id.length() - length;
  }

  /** With other content in a slot, whose id stays. */
  EntryNode replace(int index, Object slot) {
    Object[] changed = slots.clone();
    changed[index] = slot;
    return new EntryNode(ids, starts, changed, hashes);
  }

  EntryNode insert(int index, Object slot) {
    String id = idOf(slot);
    int[] newStarts = Arrays.copyOf(starts, starts.length + 1);
    for (int i = index; i < starts.length; i++) {
      newStarts[i + 1] = starts[i] + id.length();
    }
    Object[] newSlots = Arrays.copyOf(slots, slots.length + 1);
    System.arraycopy(slots, index, newSlots, index + 1, slots.length - index);
    newSlots[index] = slot;
    int[] newHashes = null;
    if (hashes != null) {
      newHashes = Arrays.copyOf(hashes, newSlots.length);
      System.arraycopy(hashes, index, newHashes, index + 1, hashes.length - index);
      newHashes[index] = id.hashCode();
    }
    String newIds = ids.substring(0, starts[index]) + id + ids.substring(starts[index]);
    return new EntryNode(newIds, newStarts, newSlots, newHashes);
  }

  EntryNode remove(int index) {
    int length = starts[index + 1] - starts[index];
    int[] newStarts = Arrays.copyOf(starts, starts.length - 1);
    for (int i = index; i < newStarts.length; i++) {
      newStarts[i] = starts[i + 1] - length;
    }
    Object[] newSlots = Arrays.copyOf(slots, slots.length - 1);
    System.arraycopy(slots, index + 1, newSlots, index, newSlots.length - index);
    int[] newHashes = null;
    if (hashes != null) {
      newHashes = Arrays.copyOf(hashes, newSlots.length);
      System.arraycopy(hashes, index + 1, newHashes, index, newHashes.length - index);
    }
    String newIds = ids.substring(0, starts[index]) + ids.substring(starts[index + 1]);
    return new EntryNode(newIds, newStarts, newSlots, newHashes);
  }

  EntryNode lowerHalf() {
    return slice(0, slots.length / 2);
  }

  EntryNode upperHalf() {
    return slice(slots.length / 2, slots.length);
  }

  private EntryNode slice(int from, int to) {
    int[] newStarts = new int[to - from + 1];
    for (int i = 0; i < newStarts.length; i++) {
      newStarts[i] = starts[from + i] - starts[from];
    }
    return new EntryNode(
        ids.substring(starts[from], starts[to]),
        newStarts,
        Arrays.copyOfRange(slots, from, to),
        hashes == null ? null : Arrays.copyOfRange(hashes, from, to));
  }

  private static String idOf(Object slot) {
    return slot instanceof EntryNode node
        ? node.ids.substring(0, node.starts[1])
        : ((TreeEntry) slot).key().id();
  }

  /** Surrogates stand for code points above all other characters. */
  private static int rank(char c) {
    return Character.isSurrogate(c) ? c + Character.MIN_SUPPLEMENTARY_CODE_POINT : c;
  }
}
