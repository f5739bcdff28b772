package io.registrar.internal.registrar.time;

import io.registrar.Ages;
import io.registrar.Refusal;
import io.registrar.internal.base.value.Millis;
import io.registrar.internal.registrar.edit.Draft;
import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.record.Records;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;

/** All that expiry knows of time during one term. Thread-safe; no method blocks. */
public interface TermClock {
  Ages ages();

  /** Returns the cutoff before which stamps are older than the retention {@code kept}. */
  Cutoff cutoff(Duration kept);

  /**
   * The current time by whichever is later: the local clock, or the second clock (another machine's
   * clock, or a time that an operator has confirmed).
   */
  Instant latest();

  /** For how many milliseconds this term has lasted. */
  long led();

  /**
   * Returns how far a stamp, such as a deadline, lies beyond the highest stamp issued so far.
   * Without a second clock, only waiting that long proves that the stamp's time has been reached.
   */
  default Duration untilReached(Instant stamp) {
    return Duration.ZERO;
  }

  /** To be called as the last step of each operation. It may add to the edit. */
  default void afterOperation(Draft edit) throws Refusal {}

  /**
   * To be called about once a second, by one thread.
   *
   * @param retentions the retentions of the records whose stamp is past, but which are not yet due
   * @return an operation that saves or removes the measured time, which later terms read; empty if
   *     neither is needed
   */
  default Optional<DraftOperation<Boolean>> tick(Records records, SortedSet<Duration> retentions) {
    return Optional.empty();
  }

  /**
   * Returns an operation that saves the measured time when the term ends without a failure; empty
   * if none is needed.
   */
  default Optional<DraftOperation<Boolean>> atEnd() {
    return Optional.empty();
  }

  /** Returns a term clock that trusts the given clock, and asks no second one. */
  static TermClock trusting(Clock clock) {
    Ages ages = Ages.by(clock);
    long begun = Millis.of(clock.instant());
    return new TermClock() {
      @Override
      public Ages ages() {
        return ages;
      }

      @Override
      public Cutoff cutoff(Duration kept) {
        return new Cutoff(ages.oldBefore(kept), Cutoff.Bound.WALL_CLOCK);
      }

      @Override
      public Instant latest() {
        return clock.instant();
      }

      @Override
      public long led() {
        return Math.max(0, Millis.of(clock.instant()) - begun);
      }
    };
  }
}
