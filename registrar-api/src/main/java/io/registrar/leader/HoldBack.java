package io.registrar.leader;

import io.registrar.internal.Succession;
import io.registrar.spi.Election;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a standby leaves the election to a better candidate. It never does for more than
 * a few seconds without a leader. For one candidacy; not thread-safe.
 */
final class HoldBack {
  private static final Duration BUSY = Duration.ofSeconds(1);

  /** A master that would refuse still campaigns in the end, so that it stops with its reason. */
  static final Duration IF_REFUSING = Duration.ofSeconds(5);

  private final Election election;
  private final BooleanSupplier refuses;
  private final PauseDetector pauseDetector;
  private final Duration maxGracePeriod;
  private final double share = ThreadLocalRandom.current().nextDouble(0.5, 1);
  private long quietSince;
  private boolean sawLeader;

  HoldBack(
      Election election,
      BooleanSupplier refuses,
      PauseDetector pauseDetector,
      Duration maxGracePeriod,
      long now) {
    this.election = election;
    this.refuses = refuses;
    this.pauseDetector = pauseDetector;
    this.maxGracePeriod = maxGracePeriod;
    this.quietSince = now;
  }

  void anotherLeads(long now) {
    sawLeader = true;
    quietSince = now;
  }

  boolean applies(long now) {
    long quiet = now - quietSince;
    return quiet < share * leadersGracePeriod(now).toNanos()
        || (sawLeader && quiet < IF_REFUSING.toNanos() && refuses.getAsBoolean());
  }

  /**
   * On an overloaded machine, masters would keep deposing each other after short pauses. Waiting is
   * worthwhile only where the election tells such a lapse from a resignation.
   */
  private Duration leadersGracePeriod(long now) {
    Duration grace = pauseDetector.gracePeriod(maxGracePeriod, now);
    boolean mayReturn = election instanceof Succession told && !told.leaderResigned();
    return mayReturn && grace.compareTo(BUSY) >= 0 ? grace : Duration.ZERO;
  }
}
