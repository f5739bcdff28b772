package io.registrar.internal.expiry;

import io.registrar.Refusal;
import io.registrar.internal.edit.Draft;
import io.registrar.internal.edit.DraftOperation;
import io.registrar.internal.expiry.ExpiryQueue.Stamped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Removes records that were found due, and runs their type's operation. A record whose stamp has
 * changed meanwhile stays; the result lists those.
 *
 * @param <V> the type of the values
 */
record Removal<V>(ExpiryQueue<V> queue, List<Stamped> due)
    implements DraftOperation<List<Stamped>> {
  /** An operation that blocks outlasts its term, and would end each later one of this process. */
  private static final Set<List<Object>> RUNNING = ConcurrentHashMap.newKeySet();

  @Override
  public List<Stamped> perform(Draft edit) throws Refusal {
    List<Stamped> changed = new ArrayList<>();
    for (Stamped one : due) {
      if (isUnchanged(edit, one)) {
        remove(edit, one);
      } else {
        changed.add(one);
      }
    }
    return changed;
  }

  private void remove(Draft edit, Stamped one) throws Refusal {
    ExpiryRule<V> rule = queue.rule;
    if (rule.operation().isEmpty()) {
      edit.remove(rule.type(), one.id());
      return;
    }
    V value = edit.records().get(rule.type(), one.id()).orElseThrow();
    edit.remove(rule.type(), one.id());
    List<Object> run = List.of(rule.type(), one);
    if (!RUNNING.add(run)) {
      throw new Refusal(
          Refusal.Cause.CONFLICT, "its operation has not returned since an earlier term");
    }
    try {
      run(rule.operation().get(), value, edit);
    } finally {
      RUNNING.remove(run);
    }
    if (isUnchanged(edit, one)) {
      throw new Refusal(
          Refusal.Cause.INVALID, "its operation has put it back with the stamp that has expired");
    }
  }

  /** An error would end this leader, and then each of its successors at the same record. */
  private void run(Function<V, DraftOperation<?>> operation, V value, Draft edit) throws Refusal {
    try {
      operation.apply(value).perform(edit);
    } catch (Refusal | RuntimeException | OutOfMemoryError e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean isUnchanged(Draft edit, Stamped one) {
    return queue.stampIn(edit.records(), one.id()).equals(Optional.of(one));
  }
}
