package io.registrar.log.internal.consensus.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A FIFO queue that releases each item once the records it depends on are synced.
 *
 * @param <T> the item type
 */
public final class AwaitingSync<T> {
  private record Waiting<T>(long mark, T item) {}

  /** Each item with the journal sequence that must be synced first; 0 if it needs no sync. */
  private final Deque<Waiting<T>> queue = new ArrayDeque<>();

  private final Journal journal;

  public AwaitingSync(Journal journal) {
    this.journal = journal;
  }

  /** Waits for every record written so far, and for all that was added before. */
  public void add(T item) {
    queue.add(new Waiting<>(journal.mark(), item));
  }

  /** Waits only for what was added before. */
  public void addAtOnce(T item) {
    queue.add(new Waiting<>(0, item));
  }

  /** Removes and returns the items that no longer need to wait. */
  public List<T> release() {
    if (queue.isEmpty()) {
      return List.of();
    }
    List<T> free = new ArrayList<>();
    while (!queue.isEmpty() && journal.synced(queue.peek().mark())) {
      free.add(queue.remove().item());
    }
    return free;
  }

  int size() {
    return queue.size();
  }

  void clear() {
    queue.clear();
  }
}
