package io.registrar.internal.expiry;

import io.registrar.spi.RecordKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;

/** Judges expiry by the true time, and knows nothing of how the library decides. */
final class ExpiryOracle {
  private final Map<RecordKey, Write> present = new HashMap<>();

  /** What a commit did to a record that expires. */
  sealed interface Change {}

  /**
   * @param at the true time of the decision
   * @param led how long all leaders together had led by then
   * @param ahead whether the stamp lay in the future
   */
  record Write(RecordKey key, long at, long led, long retention, boolean ahead) implements Change {}

  record Expiry(RecordKey key, long at) implements Change {}

  void committed(List<Change> changes) {
    for (Change change : changes) {
      if (change instanceof Write write) {
        present.put(write.key, write);
      } else if (change instanceof Expiry expiry) {
        Write last = present.remove(expiry.key);
        if (expiry.at - last.at < last.retention) {
          throw new AssertionError("rule 4: " + last + " has expired early, at " + expiry.at);
        }
      }
    }
  }

  /**
   * Fails if a record of these kinds has had more than its time.
   *
   * @param since no time before this counts
   * @param allowed the most leading time that a retention may take
   */
  void requireGone(String rule, String kinds, long since, long led, LongUnaryOperator allowed) {
    for (Write write : present.values()) {
      if (led - Math.max(since, write.led) > allowed.applyAsLong(write.retention)
          && !write.ahead
          && write.key.kind().matches(kinds)) {
        throw new AssertionError(rule + ": " + write + " is still there after " + led + " ms led");
      }
    }
  }
}
