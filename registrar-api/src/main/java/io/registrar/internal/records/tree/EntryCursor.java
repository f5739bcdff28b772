package io.registrar.internal.records.tree;

import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** The entries below a node whose ids come after a text, in order. */
final class EntryCursor<E extends TreeEntry> implements Iterator<E> {
  private final EntryNode node;
  private int index;
  private Iterator<E> below = Collections.emptyIterator();

  EntryCursor(EntryNode node, String after) {
    this.node = node;
    if (node.width() > 0) {
      index = node.floor(after);
      if (node.slot(index) instanceof EntryNode child) {
        below = new EntryCursor<>(child, after);
        index++;
      } else if (node.compare(after, index) >= 0) {
        index++;
      }
    }
  }

  @Override
  public boolean hasNext() {
    return index < node.width() || below.hasNext(); // no child is empty
  }

  @Override
  @SuppressWarnings("unchecked") // a tree holds entries of one class
  public E next() {
    if (below.hasNext()) {
      return below.next();
    }
    if (index == node.width()) {
      throw new NoSuchElementException("there are no more records");
    }
    Object slot = node.slot(index++);
    if (slot instanceof EntryNode child) {
      below = new EntryCursor<>(child, "");
      return below.next();
    }
    return (E) slot;
  }
}
