package io.registrar.internal.registrar.expiry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.registrar.commit.CommitListener;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.time.TermClock;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Measures the times in which the leader could take no writes, and reports them to each type's
 * {@link Grace}, which decides whether they are a stall. In such a time, writes either wait or
 * fail. They wait while the process is paused, or while a single operation, commit or callback
 * lasts; the {@code CallWatcher} times those calls. A long queue of short calls is no stall, and
 * only {@linkplain #extension extends} the retention.
 *
 * <p>Each query first accounts for the time that has passed. After a pause, the answer therefore
 * does not depend on which thread wakes first. Thread-safe; no method blocks.
 */
public final class Stalls implements CommitListener {
  /**
   * While writes fail, a write is tried at least this often. So for this long after a failure, it
   * is not known whether writes work again.
   */
  private static final long TRIED_WITHIN_MILLIS = 1_200;

  private final TermClock clock;
  private final LongSupplier heldUpMillis;
  private final LongSupplier nanoTime;
  private final long begunAtNanos;

  /** The same moment by the term's clock, which is started a little earlier. */
  private final long begunAtMillis;

  /** Only the constructor changes the map. The state of each grace needs this object's lock. */
  private final Map<String, Grace> graces = new HashMap<>();

  /** A wait in the queue up to this length changes no extension, and so need not take the lock. */
  private volatile long ignoredMillis;

  /** True from a failed write until the next commit. It changes only under the lock. */
  private volatile boolean writesFail;

  /** Whether the term has stopped taking requests. It never becomes false again. */
  private volatile boolean termEnding;

  /**
   * The time from the term's start until the registrar was handed to the application's code. Empty
   * until then.
   */
  private volatile OptionalLong handOutMillis = OptionalLong.empty();

  /** Has the same kinds as {@link #graces}. */
  @GuardedBy("this")
  private final Map<String, QueueExtension> extensions = new HashMap<>();

  /**
   * When {@link #measure} last ran, in milliseconds since the term began. All earlier time is
   * accounted for.
   */
  @GuardedBy("this")
  private long measuredAtMillis;

  /** The same moment by {@link #nanoTime}. */
  @GuardedBy("this")
  private long measuredAtNanos;

  /** For how long the call that held up writes had lasted at that moment, or 0. */
  @GuardedBy("this")
  private long waitMillis;

  /**
   * The time since the last failure that has not been reported to the graces. It counts as failing
   * if the next write fails, and as working if that write commits. At most {@link
   * #TRIED_WITHIN_MILLIS}, and 0 unless writes fail.
   */
  @GuardedBy("this")
  private long undecidedMillis;

  /**
   * Whether {@link #handOutMillis} has been reported to the graces. No grace runs out before that.
   */
  @GuardedBy("this")
  private boolean handOutNoted;

  /** True until {@link #ignoreWaits}. */
  @GuardedBy("this")
  private boolean countsWaits = true;

  /**
   * @param heldUpMillis for how long the call that holds up writes has lasted, or 0
   */
  public Stalls(
      List<RecordType<?>> types,
      TermClock clock,
      LongSupplier nanoTime,
      LongSupplier heldUpMillis) {
    this.heldUpMillis = heldUpMillis;
    this.clock = clock;
    this.nanoTime = nanoTime;
    begunAtNanos = nanoTime.getAsLong();
    begunAtMillis = clock.led();
    measuredAtNanos = begunAtNanos;
    for (RecordType<?> type : types) {
      if (!type.grace().isZero()) {
        graces.put(type.kind(), new Grace(type.grace(), type.expiry().orElseThrow().retention()));
      }
    }
    graces.forEach((kind, it) -> extensions.put(kind, QueueExtension.none(it.thresholdMillis)));
  }

  @Override
  public boolean anyTypeHasGrace() {
    return !graces.isEmpty();
  }

  /**
   * Notes that the registrar has been handed to the embedder (the application's code), so renewals
   * can arrive. The wait until now is measured in real time, because a test may already have set
   * its clock beyond the grace. This method does not call the embedder's clock, and takes no lock
   * that a thread could hold while it calls that clock.
   */
  public void handedOut() {
    handOutMillis =
        OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - begunAtNanos));
  }

  /** The term takes no more requests, so no record of any type may expire in it. */
  public void markTermEnding() {
    termEnding = true;
  }

  public boolean isTermEnding() {
    return termEnding;
  }

  /** Wraps a caller's operation as it is submitted, to measure its time in the queue. */
  public <R> DraftOperation<R> measuringQueue(DraftOperation<R> operation) {
    if (!anyTypeHasGrace()) {
      return operation;
    }
    long submittedNanos = nanoTime.getAsLong();
    return edit -> {
      long millis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - submittedNanos);
      if (millis > ignoredMillis) {
        noteQueued(millis);
      }
      return operation.perform(edit);
    };
  }

  private synchronized void noteQueued(long millis) {
    if (countsWaits) {
      long nowMillis = clock.led();
      long leastMillis = Long.MAX_VALUE;
      for (Map.Entry<String, QueueExtension> kind : extensions.entrySet()) {
        QueueExtension next = kind.getValue().afterWait(millis, nowMillis);
        kind.setValue(next);
        leastMillis = Math.min(leastMillis, next.ignoredMillis());
      }
      ignoredMillis = leastMillis;
    }
  }

  /**
   * Returns by how much the retention is extended for records of this kind that were found due at
   * {@code foundAtMillis}. If there was an extension at that moment, the time since then is added:
   * renewals may have spent that time in the queue behind the removal, and their wait is not known
   * until they run.
   */
  synchronized Duration extension(String kind, long foundAtMillis) {
    QueueExtension extension = extensions.get(kind);
    long millis = extension == null ? 0 : extension.millisAt(foundAtMillis);
    return Duration.ofMillis(millis == 0 ? 0 : millis + clock.led() - foundAtMillis);
  }

  /**
   * Summarises the thresholds of the selected kinds that have a grace. A threshold is the longest
   * wait that does not count as a stall. Empty after {@link #ignoreWaits}.
   */
  synchronized LongSummaryStatistics thresholdsMillis(Predicate<String> kinds) {
    if (!countsWaits) {
      return new LongSummaryStatistics();
    }
    return graces.entrySet().stream()
        .filter(it -> kinds.test(it.getKey()))
        .mapToLong(it -> it.getValue().thresholdMillis)
        .summaryStatistics();
  }

  /** A write has failed, or found the queue full. Writes count as failing until one commits. */
  @Override
  public void failed() {
    if (anyTypeHasGrace()) {
      noteFailure();
    }
  }

  @Override
  public void committed() {
    if (writesFail) {
      endFailing();
    }
  }

  private synchronized void noteFailure() {
    long nowMillis = measure();
    long lostMillis = writesFail ? undecidedMillis : waitMillis;
    graces.values().forEach(grace -> grace.failed(lostMillis, nowMillis));
    undecidedMillis = 0;
    writesFail = true;
  }

  private synchronized void endFailing() {
    measure();
    graces.values().forEach(grace -> grace.served(undecidedMillis));
    undecidedMillis = 0;
    writesFail = false;
  }

  boolean isFailing() {
    return writesFail;
  }

  boolean hasGrace(String kind) {
    return graces.containsKey(kind);
  }

  boolean isInGrace(String kind) {
    return termEnding || (hasGrace(kind) && holds(Objects.requireNonNull(graces.get(kind))));
  }

  private synchronized boolean holds(Grace grace) {
    return grace.holds(measure()) || !handOutNoted;
  }

  /** Stops counting waits, for tests that set the clock and may pause for any real time. */
  public synchronized void ignoreWaits() {
    countsWaits = false;
  }

  /**
   * Accounts for the time since the last call, and returns for how long the term has lasted. This
   * method is called ten times a second, so a longer gap between two calls means that the process
   * was paused.
   */
  public synchronized long measure() {
    OptionalLong handOut = handOutMillis; // read first, so the clocks show a later moment
    long nanos = nanoTime.getAsLong();
    long nowMillis = clock.led();
    if (!handOutNoted && handOut.isPresent()) {
      handOutNoted = true;
      long millis = countsWaits ? handOut.getAsLong() : 0;
      // A test may have set the term's clock forward by now, and may never move it again. A grace
      // that began at that time would not end, so the clock counts only as far as real time.
      long atMillis =
          Math.min(nowMillis, begunAtMillis + TimeUnit.NANOSECONDS.toMillis(nanos - begunAtNanos));
      graces.values().forEach(grace -> grace.handedOutAfter(millis, atMillis));
    }
    long passedMillis = Math.max(0, nowMillis - measuredAtMillis);
    // A test may set the term's clock forward. That is no pause of the process, so a wait counts
    // only as far as real time has passed too.
    long realMillis = TimeUnit.NANOSECONDS.toMillis(nanos - measuredAtNanos) + 1;
    waitMillis += countsWaits ? Math.min(passedMillis, realMillis) : 0;
    long lostMillis =
        writesFail ? Math.max(0, undecidedMillis + passedMillis - TRIED_WITHIN_MILLIS) : 0;
    undecidedMillis += writesFail ? passedMillis - lostMillis : 0;
    for (Grace grace : graces.values()) {
      grace.waited(waitMillis, nowMillis);
      if (writesFail) {
        grace.failed(lostMillis, nowMillis);
      } else {
        grace.served(passedMillis);
      }
    }
    waitMillis = countsWaits ? heldUpMillis.getAsLong() : 0;
    measuredAtNanos = nanos;
    measuredAtMillis = nowMillis;
    return nowMillis;
  }
}
