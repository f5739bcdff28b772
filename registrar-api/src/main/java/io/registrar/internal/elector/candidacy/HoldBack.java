package io.registrar.internal.elector.candidacy;

import io.registrar.internal.elector.candidacy.HoldBackLog.Reason;
import io.registrar.internal.elector.term.PauseDetector;
import io.registrar.spi.Election;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a standby leaves the election to a better candidate: reasons 4 and 5 of {@link
 * Candidacy}. An instance serves one candidacy, and is not thread-safe.
 */
final class HoldBack {
  private static final Duration BUSY = Duration.ofSeconds(1);

  /** A master whose takeover would fail campaigns after this delay, so that it can report why. */
  static final Duration IF_REFUSING = Duration.ofSeconds(5);

  private final Election election;
  private final BooleanSupplier refuses;
  private final PauseDetector pauseDetector;
  private final Duration patience;
  private final double share = ThreadLocalRandom.current().nextDouble(0.5, 1);

  /**
   * When another master was last seen to lead, or else when this was made, by {@link
   * System#nanoTime}.
   */
  private long quietSince;

  /** Whether this candidacy has ever seen another master lead. Reason 4 applies only then. */
  private boolean sawLeader;

  HoldBack(
      Election election,
      BooleanSupplier refuses,
      PauseDetector pauseDetector,
      Duration patience,
      long now) {
    this.election = election;
    this.refuses = refuses;
    this.pauseDetector = pauseDetector;
    this.patience = patience;
    this.quietSince = now;
  }

  void anotherLeads(long now) {
    sawLeader = true;
    quietSince = now;
  }

  /** Why the standby waits now; empty if it may campaign. */
  Optional<Reason> reason(long now) {
    long quiet = now - quietSince;
    if (sawLeader && quiet < IF_REFUSING.toNanos() && refuses.getAsBoolean()) {
      return Optional.of(Reason.TAKEOVER_IN_DOUBT);
    }
    return quiet < share * leadersTimeToRegain(now).toNanos()
        ? Optional.of(Reason.BUSY)
        : Optional.empty();
  }

  /**
   * On an overloaded machine, masters would keep deposing each other after short pauses. A standby
   * therefore waits, but only if the election can tell a lapsed lease from a resignation.
   */
  private Duration leadersTimeToRegain(long now) {
    Duration time = pauseDetector.timeToRegain(patience, now);
    boolean mayReturn = election.succession().filter(told -> !told.leaderResigned()).isPresent();
    return mayReturn && time.compareTo(BUSY) >= 0 ? time : Duration.ZERO;
  }
}
