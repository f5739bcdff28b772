package io.registrar;

import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * What was taken from the queue and is not decided for good: operations in their order, and who
 * asks whether this registrar leads. Used by the thread whose turn it is; {@link #leftOver} by any.
 */
final class PendingOperations {
  private final Deque<Submission.OfOperation<?>> operations = new ArrayDeque<>();
  private final List<Submission.OfConfirmation> confirmations = new ArrayList<>();
  private boolean oneByOne;
  private int company;
  private volatile int leftOver;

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

  /** How many operations wait. */
  int operations() {
    return operations.size();
  }

  /** How many operations the latest batch had. */
  int company() {
    return company;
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
        full = batch.departure() != null; // there is no commit after that one
      }
    }
    oneByOne = oneByOne && !operations.isEmpty();
    company = batch.taken().size();
    leftOver = operations.size();
  }

  /** Takes operations back to the begin, to be tried one by one until all that wait have been. */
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

  /** All that waits, for whoever ends the registrar. */
  List<Submission> end() {
    leftOver = 0;
    List<Submission> all = new ArrayList<>(confirmations);
    all.addAll(operations);
    return all;
  }
}
