package io.registrar.tck.fault.internal;

import java.io.Serializable;
import java.time.Duration;
import java.util.Locale;

/**
 * [Internal] How long a call took, and what the machine did meanwhile.
 *
 * @param stoodStill for how much of that time the probe of {@link MachineLoad} could not run
 */
public record CallTime(String call, Duration limit, Duration took, Duration stoodStill)
    implements Serializable {
  /**
   * Multiplies the probe's stall, since several client and engine threads may each stall that long.
   */
  private static final int STALL_FACTOR = 4;

  public boolean isOverTwiceItsLimit() {
    return took.compareTo(limit.multipliedBy(2)) > 0;
  }

  /**
   * Whether the call was later than a busy machine can explain. The probe shows only the time in
   * which this process did not run at all. A busy machine also makes running code slower, and the
   * time of the same call without the fault measures that.
   *
   * @param withoutFault how long the same call took without the fault, just afterwards
   */
  boolean isBeyondLoad(Duration withoutFault) {
    // A call that uses up its time ends a little after its limit.
    boolean inTime = withoutFault.compareTo(limit.plus(limit.dividedBy(2))) <= 0;
    Duration explained = limit.plus(withoutFault).plus(stoodStill.multipliedBy(STALL_FACTOR));
    return isOverTwiceItsLimit() && inTime && took.compareTo(explained) > 0;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%s took %,d ms with a limit of %,d ms, while this process stood still for %,d ms",
        call,
        took.toMillis(),
        limit.toMillis(),
        stoodStill.toMillis());
  }
}
