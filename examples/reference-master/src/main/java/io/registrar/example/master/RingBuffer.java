package io.registrar.example.master;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A bounded buffer that evicts its oldest element when full. Thread-safe. */
final class RingBuffer<T> {
  private final int most;
  private final Deque<T> kept = new ArrayDeque<>();

  RingBuffer(int most) {
    this.most = most;
  }

  synchronized void add(T next) {
    if (kept.size() == most) {
      kept.removeFirst();
    }
    kept.addLast(next);
  }

  /** A copy of the elements, oldest first. */
  synchronized List<T> all() {
    return List.copyOf(kept);
  }
}
