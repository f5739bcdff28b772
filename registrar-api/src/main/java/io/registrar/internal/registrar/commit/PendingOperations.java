package io.registrar.internal.registrar.commit;

import io.registrar.internal.registrar.calls.CallSlot;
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
  private int oneByOne;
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
   * Takes what is queued.
   *
   * @param held how many unanswered operations are in a batch, which count against the capacity
   */
  void dequeue(int held) {
    add(queue.drain(capacity - held - operations.size()));
  }

  /**
   * Takes the next submission if it is an operation. For use during a commit, which proves nothing
   * to a confirmation that is asked for after it began.
   */
  boolean dequeueOperation(int held) {
    boolean taken = held + operations.size() < capacity && queue.beginsWithOperation();
    if (taken) {
      add(queue.drain(1));
      leftOver++;
    }
    return taken;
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

  /** The number of pending operations. */
  int operations() {
    return operations.size();
  }

  /** How many operations wait here for a later commit than the current one. */
  int leftOver() {
    return leftOver;
  }

  /**
   * Moves the first operation into a batch. Returns false if there is none or it does not fit;
   * after {@link #putBack}, only one fits.
   */
  boolean moveFirst(PendingBatch batch, Clock clock, CallSlot slot) {
    if (operations.isEmpty()
        || (oneByOne > 0 && !batch.taken().isEmpty())
        || batch.offer(operations.getFirst(), clock, slot) == PendingBatch.Fit.FULL) {
      return false;
    }
    operations.removeFirst();
    return true;
  }

  /** Notes that the batch for the next commit has all its operations. */
  void filled() {
    oneByOne = Math.max(0, oneByOne - 1);
    leftOver = operations.size();
  }

  /** Removes the first operations, which a batch has already. */
  void remove(int count) {
    for (int i = 0; i < count; i++) {
      operations.removeFirst();
    }
  }

  /** Requeues operations at the front. */
  void restore(List<Submission.OfOperation<?>> taken) {
    for (int i = taken.size() - 1; i >= 0; i--) {
      operations.addFirst(taken.get(i));
    }
  }

  /** Requeues operations at the front, to be committed one at a time. */
  void putBack(List<Submission.OfOperation<?>> taken) {
    restore(taken);
    oneByOne = taken.size();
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
