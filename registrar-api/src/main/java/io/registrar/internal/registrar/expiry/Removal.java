package io.registrar.internal.registrar.expiry;

import io.registrar.Refusal;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.expiry.ExpiryQueue.Stamped;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Removes records that were found due, and runs the operation that their type has for expiry, if
 * any. A record whose stamp has changed meanwhile stays, and so does one whose renewal a long queue
 * may have held up. All stay if a stall has begun their grace anew.
 *
 * @param foundAtMillis when the records were found due, in milliseconds since the term began
 * @param termEnd completes when the registrar that runs this has ended
 * @param <V> the type of the values
 */
record Removal<V>(
    ExpiryQueue<V> queue, List<Stamped> due, long foundAtMillis, CompletableFuture<?> termEnd)
    implements DraftOperation<Integer> {
  /**
   * The removals, of all terms in this process, that are running their type's operation. An
   * operation that blocks is still here after its term has ended. Later terms then refuse to run
   * that type's operation: it would probably block for the next record too, and so end each of
   * those terms.
   */
  private static final Set<Removal<?>> RUNNING = ConcurrentHashMap.newKeySet();

  /** Returns how many records it has removed. */
  @Override
  public Integer perform(Draft edit) throws Refusal {
    if (queue.isInGrace()) {
      return 0;
    }
    Duration extension = queue.extension(foundAtMillis);
    int removed = 0;
    for (Stamped one : due) {
      if (!mustWait(one, extension, edit) && isUnchanged(edit, one)) {
        remove(edit, one);
        removed++;
      }
    }
    return removed;
  }

  private static boolean mustWait(Stamped one, Duration extension, Draft edit) {
    // The clock may have been stepped back since the timer was found due.
    return one.isTimer()
        ? edit.now().isBefore(one.stamp())
        : !extension.isZero() && one.isWithin(extension, edit.now());
  }

  private void remove(Draft edit, Stamped one) throws Refusal {
    ExpiryRule<V> rule = queue.rule;
    if (rule.operation().isEmpty()) {
      edit.remove(rule.type(), one.id());
      return;
    }
    V value = edit.records().get(rule.type(), one.id()).orElseThrow();
    edit.remove(rule.type(), one.id());
    if (RUNNING.stream().anyMatch(it -> it.termEnd.isDone() && it.isOf(rule.type()))) {
      throw new Refusal(
          Refusal.Cause.CONFLICT, "its type's operation has not returned since an earlier term");
    }
    RUNNING.add(this);
    try {
      run(rule.operation().get(), value, edit);
    } finally {
      RUNNING.remove(this);
    }
    if (isUnchanged(edit, one)) {
      throw new Refusal(
          Refusal.Cause.INVALID, "its operation has put it back with the stamp that has expired");
    }
  }

  /**
   * Runs the type's operation, and wraps any error but {@link OutOfMemoryError}, so that only this
   * removal fails. An unwrapped error would end this leader's term, and then each successor's at
   * the same record.
   */
  private void run(Function<V, DraftOperation<?>> operation, V value, Draft edit) throws Refusal {
    try {
      operation.apply(value).perform(edit);
    } catch (Refusal | RuntimeException | OutOfMemoryError e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean isOf(RecordType<?> type) {
    return queue.rule.type().equals(type);
  }

  private boolean isUnchanged(Draft edit, Stamped one) {
    return queue.stampIn(edit.records(), one.id()).equals(Optional.of(one));
  }
}
