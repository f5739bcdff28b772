package io.registrar.internal.expiry;

import io.registrar.Ages;
import io.registrar.Outcome;
import io.registrar.Refusal;
import io.registrar.RegistrarException;
import io.registrar.internal.Daemons;
import io.registrar.internal.OutOfMemory;
import io.registrar.internal.edit.DraftOperation;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.BatchSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes what has expired, each second of a term, on a thread of its own. */
public final class Expirer {
  private static final Logger LOG = LoggerFactory.getLogger(Expirer.class);

  /** Few enough that callers' operations do not wait long behind one removal. */
  private static final int MOST_AT_ONCE = 500;

  private static final int BYTES_OF_LONGEST_KEY = 600;

  private final Map<String, ExpiryQueue<?>> queues = new LinkedHashMap<>();
  private final Supplier<Registry> registry;
  private final Ages ages;
  private final Function<DraftOperation<Boolean>, CompletableFuture<Outcome<Boolean>>> submit;
  private final ScheduledExecutorService thread = Daemons.scheduler("registrar-expiry");
  private int most; // confined to that thread

  public Expirer(
      List<RecordType<?>> types,
      BatchSize usual,
      Supplier<Registry> registry,
      Ages ages,
      Function<DraftOperation<Boolean>, CompletableFuture<Outcome<Boolean>>> submit) {
    this.registry = registry;
    this.ages = ages;
    this.submit = submit;
    most =
        (int)
            Math.max(
                1,
                Math.min(
                    MOST_AT_ONCE, Math.min(usual.keys(), usual.bytes() / BYTES_OF_LONGEST_KEY)));
    types.forEach(this::add);
  }

  private <V> void add(RecordType<V> type) {
    type.expiry()
        .ifPresent(
            it ->
                queues.put(
                    type.kind(), new ExpiryQueue<>(type, it.stamp(), any -> it.retention())));
  }

  /** Runs until the registrar has ended. */
  public void runUntil(CompletableFuture<?> end) {
    thread.scheduleWithFixedDelay(
        OutOfMemory.retrying(this::removeWhatIsDue), 1, 1, TimeUnit.SECONDS);
    end.thenRun(thread::shutdown);
  }

  private void removeWhatIsDue() {
    if (registry.get().records().count(Receipt.KIND) > 0) {
      queues.computeIfAbsent(
          Receipt.KIND,
          kind ->
              new ExpiryQueue<>(
                  Receipt.TYPE,
                  it -> Optional.ofNullable(it.at()),
                  it -> Duration.ofSeconds(it.keptSeconds())));
    }
    List<ExpiryQueue<?>> busy = new ArrayList<>(queues.values());
    while (!busy.isEmpty()) { // in turns, so that one type's backlog does not hold up the others
      busy.removeIf(queue -> !removeSome(queue));
    }
  }

  /** Returns whether to go on at once. One type's fault must not hold up the others. */
  private boolean removeSome(ExpiryQueue<?> queue) {
    try {
      queue.catchUp(registry.get().records());
      Optional<DraftOperation<Boolean>> removal = queue.removal(ages, most);
      return removal.isPresent() && goesOnAfter(submit.apply(removal.get()).join(), queue);
    } catch (RuntimeException | LinkageError | AssertionError e) {
      if (e.getCause() instanceof RegistrarException) {
        LOG.debug("nothing has expired this time; the writer reports why", e);
      } else {
        queue.warn(e.toString());
      }
      return false;
    }
  }

  private boolean goesOnAfter(Outcome<Boolean> outcome, ExpiryQueue<?> queue) {
    if (outcome instanceof Outcome.Refused<Boolean> refused) {
      // A storage may refuse a batch within its stated limits.
      if (refused.cause() == Refusal.Cause.LIMIT && most > 1) {
        most /= 2;
        return true;
      }
      queue.warn(refused.reason());
    } else if (outcome instanceof Outcome.Unchanged<Boolean>) {
      queue.dropStale();
    }
    return outcome instanceof Outcome.Applied<Boolean>;
  }
}
