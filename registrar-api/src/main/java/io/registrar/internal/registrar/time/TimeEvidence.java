package io.registrar.internal.registrar.time;

import io.registrar.internal.base.value.Millis;
import io.registrar.internal.registrar.time.Cutoff.Bound;
import io.registrar.internal.registrar.time.Interval.Trust;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * All that a leader knows of time at one moment, and the decision that follows from it: which
 * stamps are older than a retention. It reads no clock and changes nothing.
 *
 * <p>A record is old if its true age has reached the retention. The leader sees only its stamp and
 * some clocks, and so can go wrong in two ways:
 *
 * <ol>
 *   <li>The clock by which the leader judges the age is ahead. Two clocks must therefore agree, and
 *       the argument assumes only that one of them is right, without knowing which.
 *   <li>The clock that stamped was behind, so that the record looked old from the start. Comparing
 *       two clocks that are right now cannot reveal that. The leader therefore also uses what is
 *       known of the clocks that issued the stamps.
 * </ol>
 *
 * <p>Each method below is one bound, with its argument. {@code registrar-api/docs/expiry-rules.md}
 * has the rules that follow from them, and {@code ExpirySimulationTest} checks those against the
 * true time.
 *
 * @param wall the time by this machine's wall clock
 * @param led for how many milliseconds this term has lasted, by the monotonic clock
 * @param reference the time by the second clock, if this term has one: another machine's clock, or
 *     the time that an operator has confirmed
 * @param measured the time for which masters have led, with lower bounds for their stamps
 * @param lags by how much stamps have turned out to be behind
 */
record TimeEvidence(
    Instant wall, long led, Optional<Reference> reference, MeasuredTime measured, List<Lag> lags) {
  /**
   * If the local clock is behind the second clock by less than this, stamps are not corrected, so
   * that they match the times in this machine's log files.
   */
  static final Duration MIN_CORRECTED = Duration.ofSeconds(2);

  /**
   * A trusted stamp may be behind by {@link #MIN_CORRECTED}, plus a second for a reading of the
   * second clock to arrive.
   */
  private static final Duration UNCORRECTED = MIN_CORRECTED.plusSeconds(1);

  /**
   * @param confirmed whether an operator gave this time
   */
  record Reference(Instant time, boolean confirmed) {}

  /**
   * Some stamps were behind by up to this length.
   *
   * @param until none of those stamps was issued more than a minute after this time
   * @param knownFor for how long this term has known that, by the monotonic clock
   */
  record Lag(Duration length, Instant until, Duration knownFor) {}

  /**
   * Decides which stamps are old. Both clocks must call a stamp old, which guards against a clock
   * that is ahead now. Without a second clock, the measured time takes its place, and also guards
   * against stamps that were behind. With a second clock, either the measured time or the
   * allowances below for clocks that were behind must guard against such stamps.
   */
  Cutoff cutoff(Duration kept) {
    if (reference.isEmpty()) {
      return byWallClock(kept).and(byMeasuredTime(kept));
    }
    Cutoff byBothClocks = byWallClock(kept).and(byReferenceClock(kept));
    Cutoff withLags = allowingForKnownLags(allowingForUncorrectedLag(byBothClocks), kept);
    Cutoff withAllowances = withLags.and(sparingDoubtedStamps(withLags, kept));
    return byBothClocks.and(withAllowances.or(byMeasuredTime(kept)));
  }

  /**
   * If the wall clock is right, a stamp before the returned cutoff is old, unless that stamp was
   * behind.
   */
  private Cutoff byWallClock(Duration kept) {
    return new Cutoff(Millis.shift(wall, kept.negated()), Bound.WALL_CLOCK);
  }

  /** As {@link #byWallClock}, for the case that the second clock is the one that is right. */
  private Cutoff byReferenceClock(Duration kept) {
    Instant time = reference.orElseThrow().time();
    return new Cutoff(Millis.shift(time, kept.negated()), Bound.REFERENCE_CLOCK);
  }

  /**
   * Leaders note the lowest stamp that they issue in each interval of their terms. A stamp that is
   * lower than all those issued in the last {@code kept} of measured time was therefore issued
   * before that period. This needs only a right monotonic clock, whatever the wall clocks have
   * done. Time that no leader has measured counts as none, which can only delay an expiry. Until
   * leaders have measured a whole retention, nothing is known of the stamps before, and so nothing
   * is old.
   */
  private Cutoff byMeasuredTime(Duration kept) {
    long millis = Millis.of(kept);
    Instant lowest =
        measured.total(led) < millis
            ? Instant.MIN
            : Millis.toInstant(measured.lowestStamp(led, millis, (interval, ofThisTerm) -> true));
    return new Cutoff(lowest, Bound.MEASURED_TIME);
  }

  /**
   * A leader that has a second clock takes its stamps from the later of its two clocks, so they are
   * not behind the right one. But the leader leaves a lag below {@link #MIN_CORRECTED} uncorrected,
   * and a reading may be a second old. A stamp that is trusted can therefore be behind by {@link
   * #UNCORRECTED}, and by no more. An operator who confirms the time wants an exact cutoff, and
   * vouches for those seconds.
   */
  private Cutoff allowingForUncorrectedLag(Cutoff cutoff) {
    return isConfirmed() ? cutoff : cutoff.earlierBy(UNCORRECTED, Bound.UNCORRECTED_LAG);
  }

  /**
   * A stamp that was behind by a known lag is old once it is older than the cutoff by that lag. Its
   * record cannot be told from the others, so all records wait for that lag. A lag stops counting
   * once all its records are old anyway: the last of them was written before the cutoff, or this
   * term has known of the lag for a whole retention. Both conditions have a margin of a minute,
   * because a lag that goes on is noted again only once a minute. The pruning of agents and of
   * decision records has only this protection, because leaders save no measured time for those
   * records.
   */
  private Cutoff allowingForKnownLags(Cutoff cutoff, Duration kept) {
    Duration greatest = Duration.ZERO;
    for (Lag lag : lags) {
      boolean counts =
          Millis.shift(lag.until(), StampLags.UNNOTED).isAfter(cutoff.before())
              && lag.knownFor().minus(StampLags.UNNOTED).compareTo(kept) < 0;
      if (counts && lag.length().compareTo(greatest) > 0) {
        greatest = lag.length();
      }
    }
    return cutoff.earlierBy(greatest, Bound.KNOWN_LAG);
  }

  /**
   * Returns a cutoff that keeps records with doubted stamps from expiring early. A stamp is doubted
   * if it is unchecked (no second clock had been read when it was issued), or if a clock has shown
   * that it was behind. Such a stamp may be behind by any amount. {@link #measured} marks the
   * intervals in which doubted stamps were issued. The cutoff is the lowest stamp that those
   * intervals may have issued within the last retention ({@code kept}) of measured time. A stamp
   * below the cutoff is either trusted or old, so only records stamped at or above it must wait.
   *
   * <p>Once an operator confirms the time, the unchecked stamps of earlier terms are no longer
   * doubted. The stamps that remain doubted are assumed to be behind by a known lag, or by a lag
   * too small to be noted. The cutoff is then no earlier than {@code withLags} minus {@link
   * StampLags#UNNOTED}. The assumption is certain for this term's stamps, because this leader has
   * compared them with the operator's time.
   */
  private Cutoff sparingDoubtedStamps(Cutoff withLags, Duration kept) {
    boolean confirmed = isConfirmed();
    long lowest =
        measured.lowestStamp(
            led,
            Millis.of(kept),
            (interval, ofThisTerm) ->
                interval.trust() == Trust.BEHIND
                    || (interval.trust() == Trust.UNCHECKED && (ofThisTerm || !confirmed)));
    Cutoff belowAll = new Cutoff(Millis.toInstant(lowest), Bound.DOUBTED_STAMPS);
    return confirmed
        ? belowAll.or(withLags.earlierBy(StampLags.UNNOTED, Bound.DOUBTED_STAMPS))
        : belowAll;
  }

  private boolean isConfirmed() {
    return reference.orElseThrow().confirmed();
  }
}
