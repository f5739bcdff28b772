package io.registrar.internal.records.tree;

import io.registrar.spi.RecordKey;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys on which two sets of records differ, in order. Walks both side by side, and skips the
 * nodes that they share.
 */
public final class DifferingKeys<E extends TreeEntry> implements Iterator<RecordKey> {
  // The nodes and entries that are still to be compared, in order.
  private final Deque<Object> left = new ArrayDeque<>();
  private final Deque<Object> right = new ArrayDeque<>();
  private final BiPredicate<E, E> same;
  private @Nullable RecordKey found;

  /**
   * Takes the trees of each side in the order of their kinds.
   *
   * @param same judges two distinct entries of one key
   */
  public DifferingKeys(
      Collection<EntryTree<E>> ours, Collection<EntryTree<E>> theirs, BiPredicate<E, E> same) {
    this.same = same;
    ours.forEach(tree -> add(left, tree.root()));
    theirs.forEach(tree -> add(right, tree.root()));
  }

  /** Compares two trees of one kind, in which distinct entries always differ. */
  DifferingKeys(EntryNode leftRoot, EntryNode rightRoot) {
    this.same = (one, other) -> false;
    add(left, leftRoot);
    add(right, rightRoot);
  }

  private static void add(Deque<Object> side, EntryNode root) {
    if (root.width() > 0) {
      side.add(root);
    }
  }

  @Override
  public boolean hasNext() {
    while (found == null && !(left.isEmpty() && right.isEmpty())) {
      found = step(left.peek(), right.peek());
    }
    return found != null;
  }

  @Override
  public RecordKey next() {
    if (!hasNext()) {
      throw new NoSuchElementException("there are no more differences");
    }
    RecordKey key = found;
    found = null;
    return Objects.requireNonNull(key);
  }

  /** Advances one side or both, and returns a key if they differ there. */
  private @Nullable RecordKey step(@Nullable Object one, @Nullable Object other) {
    if (one == null || other == null) {
      return advance(one == null ? right : left);
    }
    if (one != other) {
      int order = first(one).key().compareTo(first(other).key());
      if (order != 0) {
        return advance(order < 0 ? left : right);
      }
      if (one instanceof EntryNode || other instanceof EntryNode) {
        // The taller may contain the other.
        return advance(height(one) > height(other) ? left : right);
      }
    }
    left.pop();
    right.pop();
    return one == other || same.test(first(one), first(other)) ? null : first(one).key();
  }

  /** Replaces a node with its slots, or removes an entry and returns its key. */
  private static @Nullable RecordKey advance(Deque<Object> side) {
    Object next = side.pop();
    if (next instanceof EntryNode node) {
      for (int i = node.width() - 1; i >= 0; i--) {
        side.push(node.slot(i));
      }
      return null;
    }
    return ((TreeEntry) next).key();
  }

  @SuppressWarnings("unchecked") // a tree holds entries of one class
  private E first(Object slot) {
    return slot instanceof EntryNode node ? first(node.slot(0)) : (E) slot;
  }

  private static int height(Object slot) {
    return slot instanceof EntryNode node ? 1 + height(node.slot(0)) : 0;
  }
}
