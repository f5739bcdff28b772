package io.registrar.internal.expiry;

import io.registrar.internal.edit.DraftOperation;
import io.registrar.internal.time.TermClock;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Measures the times in which the leader could take no writes, and so knows which types are in
 * their {@link Grace}. Writes either wait or they fail. They wait for a paused process, or for one
 * call that the watcher of calls has seen to last: an operation, a commit or a callback. A long
 * queue of short calls is no stall, and only {@linkplain #extension extends} the retention.
 *
 * <p>Each query first accounts for the time that has passed. After a pause, the answer therefore
 * does not depend on which thread wakes first. Thread-safe; no method blocks.
 */
public final class Stalls {
  /** While writes fail, one is tried this often. They may have worked since the last failure. */
  private static final long TRIED_WITHIN_MILLIS = 1_200;

  private final TermClock clock;
  private final LongSupplier heldUp;
  private final LongSupplier nanoTime;
  private final Map<String, Grace> graces = new HashMap<>();

  private final long lowestThreshold;
  private volatile boolean failing;
  private volatile boolean forGood;

  // Guarded by this.
  private long measuredNanos;
  private long measuredLed;
  private long waited;
  private long sinceFailure;
  private boolean countsWaits = true;

  /**
   * @param heldUp for how many milliseconds the call that holds up writes has lasted, or 0
   */
  public Stalls(
      List<RecordType<?>> types, TermClock clock, LongSupplier nanoTime, LongSupplier heldUp) {
    this.heldUp = heldUp;
    this.clock = clock;
    this.nanoTime = nanoTime;
    measuredNanos = nanoTime.getAsLong();
    for (RecordType<?> type : types) {
      if (!type.grace().isZero()) {
        graces.put(type.kind(), new Grace(type.grace(), type.expiry().orElseThrow().retention()));
      }
    }
    lowestThreshold = graces.values().stream().mapToLong(Grace::threshold).min().orElse(0);
  }

  /** Whether any type has a grace. */
  public boolean matter() {
    return !graces.isEmpty();
  }

  /** The term takes no more requests, so no record of any type may expire in it. */
  public void lastForGood() {
    forGood = true;
  }

  public boolean lastsForGood() {
    return forGood;
  }

  /** Wraps a caller's operation as it is submitted, to measure its time in the queue. */
  public <R> DraftOperation<R> measuringQueue(DraftOperation<R> operation) {
    if (!matter()) {
      return operation;
    }
    long submitted = nanoTime.getAsLong();
    return edit -> {
      long millis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - submitted);
      if (millis > lowestThreshold) {
        noteQueued(millis);
      }
      return operation.perform(edit);
    };
  }

  private synchronized void noteQueued(long millis) {
    if (countsWaits) {
      graces.values().forEach(grace -> grace.queued(millis, clock.led()));
    }
  }

  /** For how long the records of a kind now outlast their retention. */
  synchronized Duration extension(String kind) {
    Grace grace = graces.get(kind);
    return Duration.ofMillis(grace == null ? 0 : grace.extension(clock.led()));
  }

  /** The longest waits, in milliseconds, that the workers of these kinds outlast. */
  synchronized LongSummaryStatistics thresholds(Predicate<String> kinds) {
    return graces.entrySet().stream()
        .filter(it -> countsWaits && kinds.test(it.getKey()))
        .mapToLong(it -> it.getValue().threshold())
        .summaryStatistics();
  }

  /** A write has failed, or found the queue full. Writes count as failing until one commits. */
  public void failed() {
    if (matter()) {
      noteFailure();
    }
  }

  public void committed() {
    if (failing) {
      endFailing();
    }
  }

  private synchronized void noteFailure() {
    long now = measure();
    long lost = failing ? sinceFailure : waited;
    graces.values().forEach(grace -> grace.failed(lost, now));
    sinceFailure = 0;
    failing = true;
  }

  private synchronized void endFailing() {
    measure();
    graces.values().forEach(grace -> grace.served(sinceFailure));
    sinceFailure = 0;
    failing = false;
  }

  boolean isFailing() {
    return failing;
  }

  boolean hasGrace(String kind) {
    return graces.containsKey(kind);
  }

  boolean isInGrace(String kind) {
    return forGood || (hasGrace(kind) && holds(Objects.requireNonNull(graces.get(kind))));
  }

  private synchronized boolean holds(Grace grace) {
    return grace.holds(measure());
  }

  /** Stops counting waits, for tests that set the clock and may pause for any real time. */
  public synchronized void ignoreWaits() {
    countsWaits = false;
  }

  /**
   * Accounts for the time since the last call, and returns for how long the term has lasted. It is
   * called ten times a second, so a longer time is a pause of the process.
   */
  public synchronized long measure() {
    long nanos = nanoTime.getAsLong();
    long now = clock.led();
    long passed = Math.max(0, now - measuredLed);
    // A trusted clock that is set forward, as in a test, has not paused the process.
    long real = TimeUnit.NANOSECONDS.toMillis(nanos - measuredNanos) + 1;
    long waiting = countsWaits ? Math.min(passed, real) : 0;
    waited += waiting;
    long lost = failing ? Math.max(0, sinceFailure + passed - TRIED_WITHIN_MILLIS) : 0;
    sinceFailure += failing ? passed - lost : 0;
    for (Grace grace : graces.values()) {
      grace.waited(waited, now);
      if (failing) {
        grace.failed(lost, now);
      } else {
        grace.served(passed);
      }
    }
    waited = countsWaits ? heldUp.getAsLong() : 0;
    measuredNanos = nanos;
    measuredLed = now;
    return now;
  }
}
