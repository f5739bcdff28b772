package io.registrar.internal.registrar.time;

import io.registrar.internal.base.value.Millis;
import java.time.Duration;
import java.time.Instant;

/**
 * A record whose stamp is earlier than {@code before} has been kept for its whole retention.
 *
 * @param limitedBy the bound that keeps {@code before} from being later
 */
public record Cutoff(Instant before, Bound limitedBy) {
  /** The reasons why a record may be too young. {@link TimeEvidence} has the argument for each. */
  public enum Bound {
    WALL_CLOCK,
    REFERENCE_CLOCK,
    MEASURED_TIME,
    /** See {@link TwoClocks#surelyReached}. */
    UNREAD_CLOCK,
    UNCORRECTED_LAG,
    KNOWN_LAG,
    DOUBTED_STAMPS
  }

  /** Returns the earlier cutoff, for two bounds that must both hold. */
  Cutoff and(Cutoff other) {
    return other.before.isBefore(before) ? other : this;
  }

  /**
   * Returns the later cutoff, for two bounds of which either is enough to prove a record old. The
   * result keeps this cutoff's {@code limitedBy}.
   */
  Cutoff or(Cutoff other) {
    return other.before.isAfter(before) ? new Cutoff(other.before, limitedBy) : this;
  }

  Cutoff earlierBy(Duration margin, Bound why) {
    return and(new Cutoff(Millis.shift(before, margin.negated()), why));
  }
}
