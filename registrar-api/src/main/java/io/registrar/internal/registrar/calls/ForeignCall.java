package io.registrar.internal.registrar.calls;

import java.time.Duration;

/**
 * A call of code that is not ours, as the {@link CallWatcher} last saw it.
 *
 * @param number tells it from the other calls of its slot
 * @param allowed its own timeout; zero if it must not block
 * @param lasted for how long it has run, without the pauses of the whole process
 * @param reported whether it has counted as blocked, which it then does until it returns
 */
public record ForeignCall(
    long number,
    CallSite place,
    Thread thread,
    Duration allowed,
    Duration lasted,
    boolean reported) {
  ForeignCall after(Duration more) {
    return new ForeignCall(number, place, thread, allowed, lasted.plus(more), reported);
  }

  ForeignCall asReported() {
    return new ForeignCall(number, place, thread, allowed, lasted, true);
  }

  public boolean hasLasted(Duration time) {
    return lasted.compareTo(time) >= 0;
  }

  /** What is wrong, if it is blocked. The words stay the same while it is. */
  public String describe() {
    return "a call of " + place + " has not returned on the thread " + thread.getName();
  }
}
