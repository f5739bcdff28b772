package io.registrar.tck.fault.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** [Internal] Tells a call that hangs at one fault from one that load delays. Thread-safe. */
public final class HangEvidence {
  /** Consecutive late calls that prove a hang. Fewer could be disk or engine stalls. */
  private static final int IN_A_ROW = 3;

  private final List<String> row = new ArrayList<>();

  /**
   * Records a late call. If load may explain it, the count of consecutive late calls is reset.
   *
   * @param withoutFault how long the same call took without the fault, just afterwards
   * @return the proof in words, once there is one
   */
  public synchronized Optional<String> add(CallTime late, Duration withoutFault) {
    if (!late.isBeyondLoad(withoutFault)) {
      clear();
      return Optional.empty();
    }
    row.add(
        String.format(Locale.ROOT, "%s; without the fault, %,d ms", late, withoutFault.toMillis()));
    return row.size() < IN_A_ROW
        ? Optional.empty()
        : Optional.of(
            "a call hangs at this fault, and the busy machine does not explain it:\n      "
                + String.join("\n      ", row));
  }

  /** Resets the count of consecutive late calls. */
  public synchronized void clear() {
    row.clear();
  }
}
