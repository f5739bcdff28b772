package io.registrar.internal.registrar.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.Refusal;
import io.registrar.internal.base.thread.Reports;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.StoredRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers lags: by how much stamps turned out to be behind the true time after they were written.
 * Records with such stamps look older than they are, so all expiry is delayed by the lag until they
 * really are old. Thread-safe.
 */
public final class StampLags {
  private static final Logger LOG = LoggerFactory.getLogger(StampLags.class);
  private static final String KIND = "registrar-clock-lag";
  private static final long TOLERATED_SECONDS = 60;

  /** Every lag that is too small to be stored is shorter than this. */
  static final Duration UNNOTED = Duration.ofSeconds(TOLERATED_SECONDS + 1);

  private final LongSupplier nanoTime;
  private final Function<DraftOperation<Boolean>, CompletableFuture<?>> submit;

  /** The lags of this term and earlier ones, by {@link Lag#seconds}. */
  @GuardedBy("this")
  private final Map<Long, Known> bySeconds = new TreeMap<>();

  /**
   * The lag that {@link #found} last saw, in seconds rounded up as in {@link Lag}; 0 if it was
   * below {@link #TOLERATED_SECONDS}.
   */
  @GuardedBy("this")
  private long current;

  /** The lags as they were recovered, or as the last successful save wrote them. */
  private volatile List<Lag> saved;

  /**
   * @param seconds the size of the lag, rounded up to a power of two so that there are never many
   *     distinct lags
   * @param until the last stamp with this lag was issued at most a minute after this time
   */
  record Lag(long seconds, Instant until) {
    static final RecordType<Lag> TYPE =
        RecordType.json(KIND, Lag.class, lag -> Long.toString(lag.seconds()));

    Lag {
      if (until == null) {
        throw new IllegalArgumentException("a lag must have an 'until' time");
      }
    }
  }

  /** A lag, and the monotonic time since which it is known. */
  private record Known(Lag lag, long since) {}

  public StampLags(
      List<Lag> stored,
      LongSupplier nanoTime,
      Function<DraftOperation<Boolean>, CompletableFuture<?>> submit) {
    this.nanoTime = nanoTime;
    this.submit = submit;
    saved = stored;
    stored.forEach(lag -> bySeconds.put(lag.seconds(), new Known(lag, nanoTime.getAsLong())));
  }

  /** The lags that earlier leaders found. New ones are saved through the registrar. */
  public static StampLags of(
      Records records,
      LongSupplier nanoTime,
      Function<DraftOperation<Boolean>, CompletableFuture<?>> submit) {
    List<Lag> stored = List.of();
    try {
      // If no lag is stored, recovery need not wait for the type's codec to load.
      stored = records.count(KIND) == 0 ? stored : records.all(Lag.TYPE).toList();
    } catch (IllegalArgumentException e) {
      Reports.add(
          () -> LOG.warn("{}; expiry does not allow for clocks that were behind", e.getMessage()));
    }
    return new StampLags(stored, nanoTime, submit);
  }

  /**
   * Notes a lag if the stamps of this term were a minute or more behind.
   *
   * @param slowest the stamp of this term that was furthest behind, plus the time since it was
   *     issued
   */
  synchronized void found(Instant slowest, Instant now) {
    long behind = seconds(slowest, now);
    long rounded = behind < TOLERATED_SECONDS ? 0 : Long.highestOneBit(behind) << 1;
    if (rounded > 0 && (rounded != current || !isNotedRightly(rounded, now))) {
      note(new Lag(rounded, now));
    }
    current = rounded;
  }

  /**
   * Whether this lag is still known, with an {@code until} that is not too early. The clock that
   * first showed the lag may have been wrong too. If that clock was ahead, {@link #forgetAfter} has
   * dropped the lag since. If it was behind, {@code until} is too early, and the lag would stop
   * counting too soon.
   */
  @GuardedBy("this")
  private boolean isNotedRightly(long seconds, Instant now) {
    Known known = bySeconds.get(seconds);
    if (known == null) {
      return false;
    }
    Instant notedAt = now.minusNanos(nanoTime.getAsLong() - known.since());
    return seconds(known.lag().until(), notedAt) <= TimeEvidence.MIN_CORRECTED.toSeconds();
  }

  /** Prolongs the current lag for as long as new stamps are behind. */
  synchronized void stamped(Instant stamp, Instant now) {
    Known known = bySeconds.get(current);
    if (known != null
        && seconds(stamp, now) >= TOLERATED_SECONDS
        && seconds(known.lag().until(), now) >= TOLERATED_SECONDS) {
      note(new Lag(current, now));
    }
  }

  @GuardedBy("this")
  private void note(Lag lag) {
    bySeconds.put(lag.seconds(), new Known(lag, nanoTime.getAsLong()));
  }

  /**
   * Forgets the lags whose {@code until} is a minute or more in the future: the clock that showed
   * them was ahead.
   */
  synchronized void forgetAfter(Instant now) {
    bySeconds.values().removeIf(it -> seconds(now, it.lag().until()) >= TOLERATED_SECONDS);
  }

  synchronized List<TimeEvidence.Lag> evidence() {
    List<TimeEvidence.Lag> all = new ArrayList<>();
    for (Known known : bySeconds.values()) {
      Duration knownFor = Duration.ofNanos(nanoTime.getAsLong() - known.since());
      Lag lag = known.lag();
      all.add(new TimeEvidence.Lag(Duration.ofSeconds(lag.seconds()), lag.until(), knownFor));
    }
    return all;
  }

  /**
   * Submits an operation that stores the lags, if they have changed. Does not block. After a
   * failure the next call tries again.
   */
  public void save() {
    List<Lag> now = all();
    if (!Set.copyOf(now).equals(Set.copyOf(saved))) {
      submit.apply(edit -> replace(edit, now)).thenRun(() -> saved = now);
    }
  }

  private synchronized List<Lag> all() {
    return bySeconds.values().stream().map(Known::lag).toList();
  }

  private static boolean replace(Draft edit, List<Lag> lags) throws Refusal {
    for (StoredRecord stored : edit.records().stored(KIND).toList()) {
      edit.remove(Lag.TYPE, stored.key().id());
    }
    for (Lag lag : lags) {
      edit.put(Lag.TYPE, lag);
    }
    return true;
  }

  private static long seconds(Instant from, Instant to) {
    return to.getEpochSecond() - from.getEpochSecond();
  }
}
