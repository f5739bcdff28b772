package io.registrar.internal.registrar.expiry;

import io.registrar.BusyException;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Refusal;
import io.registrar.UnreachableException;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.expiry.ExpiryOracle.Change;
import io.registrar.record.Records;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/** One term's queue and group commit, in the time of a simulation. */
final class SimulatedWriter {
  /** What happens around each operation. */
  interface Around {
    Draft begin(Records records);

    /** Adds what the operation has done to records that expire, and returns the records. */
    Records end(Draft edit, List<Change> changes) throws Refusal;
  }

  private final Timeline time;
  private final ExpiryOracle oracle;
  private final long commitMillis;
  private final List<Queued<?>> unanswered = new ArrayList<>();
  private Around around;
  private Records records;
  private Runnable inFlight;
  private long callBegun = -1;
  private Optional<Stalls> stalls = Optional.empty();
  private long blockedUntil;
  private long failingUntil;
  private long fullUntil;
  private long spent;
  private int failedCommits;
  private LongConsumer onWait = millis -> {};
  private boolean ended;

  /** Whoever waits for it lets the simulation go on meanwhile. */
  private final class Queued<R> extends CompletableFuture<Outcome<R>> {
    final DraftOperation<R> operation;

    Queued(DraftOperation<R> operation) {
      this.operation = operation;
    }

    Runnable decide(Draft edit) throws Refusal {
      R result = operation.perform(edit);
      boolean changed = edit.isChanged();
      return () ->
          complete(changed ? new Outcome.Applied<>(result, 1) : new Outcome.Unchanged<>(result, 1));
    }

    @Override
    public Outcome<R> join() {
      time.runUntil(this::isDone);
      return super.join();
    }
  }

  SimulatedWriter(Timeline time, ExpiryOracle oracle, Records records, long commitMillis) {
    this.time = time;
    this.oracle = oracle;
    this.records = records;
    this.commitMillis = commitMillis;
  }

  void takeOver(UnaryOperator<Records> firstCommit) {
    records = firstCommit.apply(records);
  }

  void surround(Around each) {
    around = each;
  }

  /** What the watcher of calls would say of the running operation or commit. */
  long heldUpMillis() {
    return callBegun < 0 ? 0 : time.now() - callBegun;
  }

  void reportTo(Stalls library) {
    stalls = Optional.of(library);
  }

  /** Queues an operation that does not return for so long. */
  void block(long millis) {
    blockedUntil = Math.max(blockedUntil, time.now() + millis);
    submit(edit -> true);
  }

  /** An operation that takes so long. */
  DraftOperation<Boolean> taking(long millis) {
    return edit -> {
      spent += millis;
      return true;
    };
  }

  /** Commits fail for so long, and change nothing. */
  void failFor(long millis) {
    failingUntil = Math.max(failingUntil, time.now() + millis);
  }

  /** The queue has no room for callers for so long. */
  void refuseFor(long millis) {
    fullUntil = Math.max(fullUntil, time.now() + millis);
  }

  /** As a caller that gives up if an operation blocks. */
  <R> CompletableFuture<Outcome<R>> submitIfRoom(DraftOperation<R> operation) {
    return fullUntil <= time.now() && time.now() < blockedUntil ? busy() : submitAndWait(operation);
  }

  /** As a caller without a timeout. */
  <R> CompletableFuture<Outcome<R>> submitAndWait(DraftOperation<R> operation) {
    if (time.now() < fullUntil) {
      stalls.ifPresent(Stalls::failed);
      return busy();
    }
    long submitted = time.now();
    DraftOperation<R> seen =
        edit -> {
          onWait.accept(time.now() - submitted);
          return operation.perform(edit);
        };
    return submit(stalls.map(it -> it.measuringQueue(seen)).orElse(seen));
  }

  private static <R> CompletableFuture<R> busy() {
    return CompletableFuture.failedFuture(new BusyException("no room", null));
  }

  Records records() {
    return records;
  }

  /** Tells of each wait of a caller in the queue, at its end. */
  void onWait(LongConsumer listener) {
    onWait = listener;
  }

  int failedCommits() {
    return failedCommits;
  }

  boolean isIdle() {
    return unanswered.isEmpty();
  }

  boolean hasEnded() {
    return ended;
  }

  <R> CompletableFuture<Outcome<R>> submit(DraftOperation<R> operation) {
    Queued<R> queued = new Queued<>(operation);
    unanswered.add(queued);
    if (ended) {
      end();
    } else if (unanswered.size() == 1) {
      time.after(0, this::decide);
    }
    return queued;
  }

  private void decide() {
    callBegun = time.now();
    decideAfterBlock();
  }

  private void decideAfterBlock() {
    if (time.now() < blockedUntil) {
      time.after(blockedUntil - time.now(), this::decideAfterBlock);
      return;
    }
    Records after = records;
    List<Change> changes = new ArrayList<>();
    List<Runnable> answers = new ArrayList<>();
    boolean changed = false;
    spent = 0;
    for (Queued<?> queued : unanswered) {
      if (spent > 250) { // as BatchFiller does
        break;
      }
      Draft edit = around.begin(after);
      try {
        answers.add(queued.decide(edit));
        after = around.end(edit, changes);
      } catch (Refusal e) {
        throw new AssertionError("no operation of the simulation may be refused", e);
      }
      changed |= edit.isChanged();
    }
    Records decided = after;
    boolean writes = changed;
    inFlight =
        () -> {
          inFlight = null;
          records = decided;
          oracle.committed(changes);
        };
    callBegun = time.now();
    time.after(spent + commitMillis, () -> commit(answers, writes));
  }

  private void commit(List<Runnable> answers, boolean writes) {
    boolean fails = writes && time.now() < failingUntil;
    if (fails) {
      inFlight = null;
      failedCommits++;
      stalls.ifPresent(Stalls::failed);
    } else {
      inFlight.run();
    }
    if (writes && !fails) {
      stalls.ifPresent(Stalls::committed);
    }
    callBegun = -1;
    List<Queued<?>> batch = List.copyOf(unanswered.subList(0, answers.size()));
    unanswered.subList(0, answers.size()).clear();
    if (!unanswered.isEmpty()) {
      time.after(0, this::decide);
    }
    if (fails) {
      var why = new UnreachableException("an outage", new IOException());
      batch.forEach(it -> it.completeExceptionally(why));
    } else {
      answers.forEach(Runnable::run);
    }
  }

  /** The commit in flight takes effect all the same, and nobody learns of it. */
  void endAfterCommit() {
    if (inFlight != null) {
      inFlight.run();
    }
    end();
  }

  void end() {
    ended = true;
    List<Queued<?>> failed = List.copyOf(unanswered);
    unanswered.clear();
    failed.forEach(it -> it.completeExceptionally(new OutcomeUnknownException("killed", null)));
  }
}
