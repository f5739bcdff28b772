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
   * Whether load cannot have made the call so late. A crowded machine slows work down without
   * stopping the probe, which only sleeps; the call without the fault shows by how much.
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
