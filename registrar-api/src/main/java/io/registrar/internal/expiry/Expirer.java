package io.registrar.internal.expiry;

import io.registrar.Ages;
import io.registrar.Outcome;
import io.registrar.internal.Daemons;
import io.registrar.internal.OutOfMemory;
import io.registrar.internal.edit.DraftOperation;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.BatchSize;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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
  private final int most;
  private final ScheduledExecutorService thread = Daemons.scheduler("registrar-expiry");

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
    try {
      boolean more = true;
      while (more) { // in turns, so that one type's backlog does not hold up the others
        more = false;
        for (ExpiryQueue<?> queue : queues.values()) {
          more |= removeSome(queue);
        }
      }
    } catch (CompletionException e) {
      LOG.debug("nothing has expired this time; the writer reports why", e);
    }
  }

  private boolean removeSome(ExpiryQueue<?> queue) {
    queue.catchUp(registry.get().records());
    return queue
        .removal(ages, most)
        .map(submit)
        .map(CompletableFuture::join)
        .filter(Outcome.Applied.class::isInstance)
        .isPresent();
  }
}
