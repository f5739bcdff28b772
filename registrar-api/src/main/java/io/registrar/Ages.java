package io.registrar;

import io.registrar.internal.base.value.Millis;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * [For embedders] An expiry clock: decides what is old enough to expire. Every decision by a
 * record's age must use this instead of a single clock, because a clock that runs ahead expires
 * everything at once.
 *
 * <p>{@link Registrar#ages} requires two clocks to agree: the local one, and a reference time from
 * the storage or an operator. Without a reference, it uses the monotonic time for which masters
 * have led: in this term, and in earlier ones if some record could expire then. Thread-safe; no
 * method blocks.
 */
public interface Ages {
  /**
   * Returns the cutoff before which records are certainly older than the retention period.
   *
   * @param kept the retention period
   * @return {@link Instant#MIN} while no record is certainly that old
   */
  Instant oldBefore(Duration kept);

  /** How far the local clock is ahead of the second clock; empty if there is none. */
  Optional<Duration> ahead();

  /**
   * Sets the reference time on behalf of an operator. It overrides any other second clock.
   *
   * @param now the time according to another machine's clock
   * @throws IllegalArgumentException if it is not in the years 0 to 9999
   */
  void confirm(Instant now);

  /**
   * Adds to a reading of the local clock what that clock is behind the reference, if two seconds or
   * more. Of two clocks the later one must stamp a record, or it would expire early.
   */
  default Instant corrected(Instant local) {
    return local;
  }

  /** Measures ages with a single clock that is externally synchronized or set by a test. */
  static Ages by(Clock trusted) {
    return new Ages() {
      @Override
      public Instant oldBefore(Duration kept) {
        return Millis.shift(trusted.instant(), kept.negated());
      }

      @Override
      public Optional<Duration> ahead() {
        return Optional.empty();
      }

      @Override
      public void confirm(Instant now) {
        // it is trusted already
      }
    };
  }
}
