package io.registrar.tck.history;

import io.registrar.spi.Batch;
import java.util.List;
import java.util.function.Function;

/**
 * What clients did between two states of a registry that nobody was writing to.
 *
 * @param before the state before the first call
 * @param calls all calls, in any order
 * @param after the state after the last one
 * @param batches what each commit wrote
 * @param floored whether an acquire had a floor, so that versions may jump
 */
record History(
    State before,
    List<Call> calls,
    State after,
    Function<Call.Commit, Batch> batches,
    boolean floored) {
  /** A history of {@link NumberedBatch}es, without floors. */
  History(State before, List<Call> calls, State after) {
    this(before, calls, after, commit -> NumberedBatch.batch(commit.op(), commit.base()), false);
  }

  List<Call.Commit> commits() {
    return of(Call.Commit.class);
  }

  List<Call.Acquired> acquires() {
    return of(Call.Acquired.class);
  }

  <C extends Call> List<C> of(Class<C> type) {
    return calls.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
