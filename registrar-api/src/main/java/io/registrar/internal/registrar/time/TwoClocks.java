package io.registrar.internal.registrar.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.Ages;
import io.registrar.internal.base.thread.Mutex;
import io.registrar.internal.base.value.Millis;
import io.registrar.internal.registrar.time.Interval.Trust;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gathers one term's {@link TimeEvidence}, and takes stamps from whichever is later: the local
 * clock, or the second clock (another machine's clock, or a time that an operator has confirmed).
 * Either clock may be stepped at any time, so readings are extrapolated with the local monotonic
 * clock.
 */
public final class TwoClocks implements Ages {
  private static final Logger LOG = LoggerFactory.getLogger(TwoClocks.class);

  /** A smaller skew may just be the round trip to the second clock. */
  private static final Duration MIN_LOGGED_SKEW = Duration.ofMinutes(1);

  private static final Instant EARLIEST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999999Z");

  private final Mutex lock = new Mutex();
  private final Clock local;
  private final StampLags lags;
  private final LongSupplier nanoTime;
  private final Reading begin;

  /** The last reading of another machine's clock, through the storage; null until the first. */
  private volatile @Nullable Reading storageReading;

  /**
   * The time that an operator last confirmed; null if none has. It replaces the storage's reading
   * as the second clock.
   */
  private volatile @Nullable Reading operatorReading;

  /** Until the storage has given a reading, or has said that it has no second clock. */
  private volatile boolean awaitsAnswer;

  /** In milliseconds since 1970, how far the earlier terms' intervals reach. */
  private final long reachedBefore;

  /** How far the local clock was ahead when that was last logged; negative if it was behind. */
  @GuardedBy("lock")
  private Duration loggedSkew = Duration.ZERO;

  /** Of this term's stamps, the one that is earliest when extrapolated; null until the first. */
  @GuardedBy("lock")
  private @Nullable Reading slowestStamp;

  @GuardedBy("lock")
  private MeasuredTime measured;

  /**
   * In milliseconds since 1970, the highest of: the stamps noted in this term, its start by the
   * local clock, and the ends of the earlier terms' intervals.
   */
  @GuardedBy("lock")
  private long highestStamp;

  /**
   * @param earlier what earlier terms have measured
   */
  TwoClocks(Clock local, LongSupplier nanoTime, StampLags lags, List<Interval> earlier) {
    this.lags = lags;
    this.local = local;
    this.nanoTime = nanoTime;
    this.begin = new Reading(local.instant(), nanoTime.getAsLong());
    highestStamp = Millis.of(begin.time());
    measured = MeasuredTime.after(earlier, highestStamp);
    reachedBefore =
        earlier.stream().mapToLong(one -> one.from() + one.millis()).max().orElse(Long.MIN_VALUE);
    highestStamp = Math.max(highestStamp, reachedBefore);
  }

  /** A wall-clock reading and the monotonic time at which it was taken. */
  private record Reading(Instant time, long at) {
    Duration since(long nanoTime) {
      return Duration.ofNanos(nanoTime - at);
    }
  }

  /** The storage is about to be asked for its clock. Timers wait for its answer. */
  public void expectAnswer() {
    awaitsAnswer = true;
  }

  /** The storage has no second clock. */
  public void readNone() {
    awaitsAnswer = false;
  }

  boolean awaitsAnswer() {
    return awaitsAnswer && other().isEmpty();
  }

  /**
   * A time that has surely come, even if this machine's clock was ahead from the start: what
   * earlier leaders have reached, and the time measured since. Without their ledger, there is none.
   */
  Instant surelyReached() {
    return reachedBefore == Long.MIN_VALUE ? Instant.MIN : Millis.toInstant(reachedBefore + led());
  }

  /** Records a reading of another machine's clock. */
  public void read(Instant time) {
    storageReading = reference(time);
    lock.lock();
    try {
      measured = measured.vouchedFor(led(), leastStamp());
    } finally {
      lock.unlock();
    }
    saveLags();
    if (operatorReading == null) {
      logSkew("the storage reported");
    }
  }

  @Override
  public void confirm(Instant now) {
    operatorReading = reference(now);
    saveLags();
    logSkew("an operator reported");
  }

  private Reading reference(Instant time) {
    if (time.isBefore(EARLIEST) || time.isAfter(LATEST)) {
      throw new IllegalArgumentException("the time must be in the years 0 to 9999; got " + time);
    }
    return new Reading(time, nanoTime.getAsLong());
  }

  @Override
  public Instant corrected(Instant time) {
    lock.lock();
    try {
      Duration behind =
          ahead()
              .map(Duration::negated)
              .filter(it -> it.compareTo(TimeEvidence.MIN_CORRECTED) >= 0)
              .orElse(Duration.ZERO);
      Instant stamp = Millis.shift(local.instant(), behind);
      if (slowestStamp == null || stamp.isBefore(extrapolate(slowestStamp))) {
        slowestStamp = new Reading(stamp, nanoTime.getAsLong());
      }
      lags.stamped(stamp, noteLag());
      return Millis.shift(time, behind);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Compares this term's stamps with the later of the two clocks, notes any lag, and returns the
   * time by that clock. Without a second clock, the term's start plus the monotonic time since then
   * serves as the second clock.
   */
  @GuardedBy("lock")
  private Instant noteLag() {
    Optional<Instant> other = other();
    Instant second = other.orElseGet(() -> extrapolate(begin));
    Instant now = local.instant();
    Instant later = second.isAfter(now) ? second : now;
    if (other.isPresent()) {
      lags.forgetAfter(later);
    }
    if (slowestStamp != null) {
      lags.found(extrapolate(slowestStamp), later);
    }
    return later;
  }

  /**
   * Stores by how much stamps have turned out to be behind, so that later leaders know. Does not
   * block.
   */
  public void saveLags() {
    lock.lock();
    try {
      noteLag();
    } finally {
      lock.unlock();
    }
    lags.save();
  }

  @Override
  public Instant oldBefore(Duration kept) {
    return evidence().cutoff(kept).before();
  }

  TimeEvidence evidence() {
    lock.lock();
    try {
      boolean confirmed = operatorReading != null;
      Optional<TimeEvidence.Reference> reference =
          other().map(time -> new TimeEvidence.Reference(time, confirmed));
      Instant wall = local.instant();
      if (reference.isPresent()) {
        noteLag();
      }
      return new TimeEvidence(wall, led(), reference, measured, lags.evidence());
    } finally {
      lock.unlock();
    }
  }

  /** Notes a stamp that is about to be committed, and returns how far it can be trusted. */
  Trust stamped(Instant stamp) {
    lock.lock();
    try {
      long millis = Millis.of(stamp);
      Trust trust = trustOf(millis);
      measured = measured.stamped(led(), millis, trust);
      highestStamp = Math.max(highestStamp, millis);
      return trust;
    } finally {
      lock.unlock();
    }
  }

  private Trust trustOf(long stamp) {
    if (stamp <= leastStamp()) {
      return Trust.BEHIND;
    }
    return storageReading == null ? Trust.UNCHECKED : Trust.SURE;
  }

  /** Returns the highest stamp that would count as behind if it were issued now. */
  private long leastStamp() {
    // If the local clock is stepped back while a reading of the second clock arrives late, both
    // clocks are behind, and comparing them shows nothing. The term's start plus the monotonic time
    // still shows the step.
    return Millis.of(later(latest(), extrapolate(begin))) - TimeEvidence.MIN_CORRECTED.toMillis();
  }

  void tick(long shortestRetention) {
    lock.lock();
    try {
      boolean sure = storageReading != null || slowestStamp == null;
      measured =
          measured.ticked(
              led(), Millis.of(latest()), sure ? Trust.SURE : Trust.UNCHECKED, shortestRetention);
    } finally {
      lock.unlock();
    }
  }

  boolean hasStorageReading() {
    return storageReading != null;
  }

  /**
   * Whether a later term could need the time measured in this term to expire records whose
   * retention is {@code kept}.
   */
  boolean needsLedger(Duration kept) {
    lock.lock();
    try {
      return storageReading == null
          || measured.lowestStamp(led(), Millis.of(kept), (it, own) -> it.trust() != Trust.SURE)
              != Long.MAX_VALUE;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the intervals so far, plus one of zero length that records {@code stamp} as the lower
   * bound for later stamps.
   */
  List<Interval> toStore(Instant stamp) {
    lock.lock();
    try {
      List<Interval> all = measured.toStore(led(), leastStamp());
      all.add(new Interval(0, Millis.of(stamp), trustOf(Millis.of(stamp))));
      return all;
    } finally {
      lock.unlock();
    }
  }

  Duration untilReached(Instant stamp) {
    lock.lock();
    try {
      return Duration.ofMillis(Math.max(0, Millis.of(stamp) - highestStamp));
    } finally {
      lock.unlock();
    }
  }

  Instant latest() {
    Instant now = local.instant();
    return other().map(time -> later(time, now)).orElse(now);
  }

  long led() {
    return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - begin.at());
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  @Override
  public Optional<Duration> ahead() {
    return other().map(time -> Duration.between(time, local.instant()));
  }

  private Optional<Instant> other() {
    Reading confirmed = operatorReading;
    return Optional.ofNullable(confirmed != null ? confirmed : storageReading)
        .map(this::extrapolate);
  }

  private Instant extrapolate(Reading reading) {
    return Millis.shift(reading.time(), reading.since(nanoTime.getAsLong()));
  }

  /** Logs only when the skew changes, not at every reading. */
  private void logSkew(String source) {
    lock.lock();
    try {
      Duration ahead = ahead().orElse(Duration.ZERO);
      if (ahead.minus(loggedSkew).abs().compareTo(MIN_LOGGED_SKEW) < 0) {
        return;
      }
      loggedSkew = ahead;
      if (ahead.abs().compareTo(MIN_LOGGED_SKEW) < 0) {
        LOG.info("this machine's clock again agrees with the time that {}", source);
      } else {
        LOG.warn(
            "this machine's clock is {} {} the time that {}: correct the wrong one; until then records"
                + " are stamped by the later clock, and expire only if they are old by both",
            roughly(ahead.abs()),
            ahead.isNegative() ? "behind" : "ahead of",
            source);
      }
    } finally {
      lock.unlock();
    }
  }

  private static String roughly(Duration length) {
    return length.toDays() > 1 ? length.toDays() + " days" : length.toMinutes() + " minutes";
  }
}
