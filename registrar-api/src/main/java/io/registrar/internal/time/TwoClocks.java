package io.registrar.internal.time;

import io.registrar.Ages;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stamps by the later of the local clock and a reference clock, and decides expiry by the earlier.
 * Either may be stepped at any time, so readings are extrapolated with the local monotonic clock.
 */
public final class TwoClocks implements Ages {
  private static final Logger LOG = LoggerFactory.getLogger(TwoClocks.class);

  /** A smaller skew may just be the round trip to the reference clock. */
  private static final Duration MIN_LOGGED_SKEW = Duration.ofMinutes(1);

  /** A smaller lag leaves stamps as they are, so that they match this machine's log. */
  private static final Duration MIN_CORRECTED = Duration.ofSeconds(2);

  private static final Instant EARLIEST = Instant.parse("0000-01-01T00:00:00Z");
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999999Z");

  private final Clock local;
  private final ClockLags lags;
  private final LongSupplier nanoTime;
  private final Reading begin;
  private volatile @Nullable Reading storageReading;
  private volatile @Nullable Reading operatorReading;
  private Duration loggedSkew = Duration.ZERO; // guarded by this
  private @Nullable Reading slowestStamp; // guarded by this

  public TwoClocks(Clock local, LongSupplier nanoTime) {
    this(local, nanoTime, new ClockLags(List.of(), nanoTime, CompletableFuture::completedFuture));
  }

  public TwoClocks(Clock local, LongSupplier nanoTime, ClockLags lags) {
    this.lags = lags;
    this.local = local;
    this.nanoTime = nanoTime;
    this.begin = new Reading(local.instant(), nanoTime.getAsLong());
  }

  /** A wall-clock reading and the monotonic time at which it was taken. */
  private record Reading(Instant time, long at) {
    Duration since(long nanoTime) {
      return Duration.ofNanos(nanoTime - at);
    }
  }

  /** Records a reading of another machine's clock. */
  void read(Instant time) {
    storageReading = reference(time);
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
  public synchronized Instant corrected(Instant time) {
    Duration behind =
        ahead()
            .map(Duration::negated)
            .filter(it -> it.compareTo(MIN_CORRECTED) >= 0)
            .orElse(Duration.ZERO);
    Instant stamp = shift(local.instant(), behind);
    if (slowestStamp == null || stamp.isBefore(extrapolate(slowestStamp))) {
      slowestStamp = new Reading(stamp, nanoTime.getAsLong());
    }
    lags.stamped(stamp, noteLag());
    return shift(time, behind);
  }

  /** Compares this term's stamps with the later of the two clocks, and returns that one's time. */
  private synchronized Instant noteLag() {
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

  /** Tells later leaders if stamps have turned out to be behind. Does not block. */
  public void saveLags() {
    noteLag();
    lags.save();
  }

  @Override
  public Instant oldBefore(Duration kept) {
    Instant now = local.instant();
    Optional<Instant> other = other();
    if (other.isEmpty() && begin.since(nanoTime.getAsLong()).compareTo(kept) < 0) {
      return Instant.MIN;
    }
    Instant second = other.orElseGet(() -> extrapolate(begin));
    noteLag();
    return lags.allowFor(shift(second.isBefore(now) ? second : now, kept.negated()), kept);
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
    return shift(reading.time(), reading.since(nanoTime.getAsLong()));
  }

  /** Stops at the ends of time, so that no clock or retention period makes an operation fail. */
  public static Instant shift(Instant time, Duration by) {
    try {
      return time.plus(by);
    } catch (DateTimeException | ArithmeticException e) {
      return by.isNegative() ? Instant.MIN : Instant.MAX;
    }
  }

  /** Logs only when the skew changes, not at every reading. */
  private synchronized void logSkew(String source) {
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
  }

  private static String roughly(Duration length) {
    return length.toDays() > 1 ? length.toDays() + " days" : length.toMinutes() + " minutes";
  }
}
