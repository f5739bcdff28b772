package io.registrar.admin.internal.metric;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A bounded buffer that evicts its oldest element when full. Thread-safe. */
final class RingBuffer<T> {
  private final int max;
  private final Deque<T> elements = new ArrayDeque<>();

  RingBuffer(int max) {
    this.max = max;
  }

  synchronized void add(T next) {
    if (elements.size() == max) {
      elements.removeFirst();
    }
    elements.addLast(next);
  }

  /** A copy of the elements, oldest first. */
  synchronized List<T> all() {
    return List.copyOf(elements);
  }
}
