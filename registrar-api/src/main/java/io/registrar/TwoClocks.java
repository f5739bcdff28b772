package io.registrar;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides expiry by both the local clock and a reference clock. Either may be stepped at any time,
 * so each reference reading is extrapolated with the local monotonic clock.
 */
final class TwoClocks implements Ages {
  private static final Logger LOG = LoggerFactory.getLogger(TwoClocks.class);

  /** A smaller skew may just be the round trip to the reference clock. */
  private static final Duration MIN_LOGGED_SKEW = Duration.ofMinutes(1);

  private final Clock local;
  private final LongSupplier nanoTime;
  private final Reading begin;
  private volatile @Nullable Reading storageReading;
  private volatile @Nullable Reading operatorReading;
  private Duration loggedSkew = Duration.ZERO; // guarded by this

  TwoClocks(Clock local, LongSupplier nanoTime) {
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
    storageReading = new Reading(time, nanoTime.getAsLong());
    if (operatorReading == null) {
      logSkew("the storage reported");
    }
  }

  @Override
  public void confirm(Instant now) {
    operatorReading = new Reading(now, nanoTime.getAsLong());
    logSkew("an operator reported");
  }

  @Override
  public Instant oldBefore(Duration kept) {
    Instant now = local.instant();
    Optional<Instant> other = other();
    if (other.isEmpty() && begin.since(nanoTime.getAsLong()).compareTo(kept) < 0) {
      return Instant.MIN;
    }
    Instant second = other.orElseGet(() -> extrapolate(begin));
    return (second.isBefore(now) ? second : now).minus(kept);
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
    return reading.time().plus(reading.since(nanoTime.getAsLong()));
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
          "this machine's clock is {} {} the time that {}: correct it; until then records"
              + " expire only if they are old by both clocks, and new timestamps are wrong",
          roughly(ahead.abs()),
          ahead.isNegative() ? "behind" : "ahead of",
          source);
    }
  }

  private static String roughly(Duration length) {
    return length.toDays() > 1 ? length.toDays() + " days" : length.toMinutes() + " minutes";
  }
}
