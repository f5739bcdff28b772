package io.registrar;

import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Dequeued submissions that have no final outcome yet: operations in order, and leadership
 * confirmations. Used by one thread at a time, except for {@link #leftOver}.
 */
final class PendingOperations {
  private final Deque<Submission.OfOperation<?>> operations = new ArrayDeque<>();
  private final List<Submission.OfConfirmation> confirmations = new ArrayList<>();
  private final SubmissionQueue queue;
  private final int capacity;
  private boolean oneByOne;
  private int lastBatchSize;
  private volatile int leftOver;

  PendingOperations(SubmissionQueue queue, int capacity) {
    this.queue = queue;
    this.capacity = capacity;
  }

  /** Where submissions wait before they get here. Thread-safe. */
  SubmissionQueue queue() {
    return queue;
  }

  /**
   * Takes what is queued. The callers of one batch submit again almost simultaneously, so it waits
   * briefly for them: committing the first alone would make every round cost two commits.
   */
  void dequeue(long waitNanos) {
    if (lastBatchSize > 1 && operations.isEmpty()) {
      queue.awaitAtLeast(lastBatchSize, waitNanos);
    }
    add(queue.drain(capacity - operations.size()));
  }

  void add(List<Submission> waiting) {
    for (Submission submission : waiting) {
      if (submission instanceof Submission.OfOperation<?> operation) {
        operations.add(operation);
      } else if (submission instanceof Submission.OfConfirmation confirmation) {
        confirmations.add(confirmation);
      }
    }
  }

  boolean isEmpty() {
    return operations.isEmpty() && confirmations.isEmpty();
  }

  boolean hasConfirmations() {
    return !confirmations.isEmpty();
  }

  /** The number of pending operations. */
  int operations() {
    return operations.size();
  }

  /** How many operations the latest batch had no room for; 0 once the registrar has ended. */
  int leftOver() {
    return leftOver;
  }

  /** Moves operations into a batch until it is full; just one after {@link #putBack}. */
  void fill(PendingBatch batch, Clock clock) {
    boolean full = false;
    while (!full && !operations.isEmpty() && !(oneByOne && !batch.taken().isEmpty())) {
      full = batch.offer(operations.getFirst(), clock.instant()) == PendingBatch.Fit.FULL;
      if (!full) {
        operations.removeFirst();
        full = batch.moveCommit() != null; // a move is the final commit
      }
    }
    oneByOne = oneByOne && !operations.isEmpty();
    lastBatchSize = batch.taken().size();
    leftOver = operations.size();
  }

  /** Requeues operations at the front, and commits one at a time until none is pending. */
  void putBack(List<Submission.OfOperation<?>> taken) {
    for (int i = taken.size() - 1; i >= 0; i--) {
      operations.addFirst(taken.get(i));
    }
    oneByOne = true;
  }

  List<Submission.OfConfirmation> takeConfirmations() {
    List<Submission.OfConfirmation> asked = List.copyOf(confirmations);
    confirmations.clear();
    return asked;
  }

  /** Returns all pending and queued submissions so that they can be failed on termination. */
  List<Submission> end() {
    add(queue.drain());
    leftOver = 0;
    List<Submission> all = new ArrayList<>(confirmations);
    all.addAll(operations);
    return all;
  }
}
