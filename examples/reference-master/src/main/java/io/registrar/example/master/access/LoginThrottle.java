package io.registrar.example.master.access;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How often somebody has tried a wrong password: ten times at once, and then once every six
 * seconds. Counted for an address and a name, so that a stranger elsewhere locks nobody out.
 * Thread-safe.
 */
final class LoginThrottle {
  private static final long MOST = 10;
  private static final long FORGOTTEN_NANOS = Duration.ofSeconds(6).toNanos();
  private static final int MOST_KEPT = 10_000;

  /** Until when each has to be patient, if it had used up its tries. */
  private final Map<String, Long> debts =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > MOST_KEPT;
        }
      };

  /** Seconds to wait before the next try; 0 for none. */
  synchronized int secondsToWait(String who, long now) {
    Long debt = debts.get(who);
    long over = debt == null ? 0 : debt - now - (MOST - 1) * FORGOTTEN_NANOS;
    return over <= 0 ? 0 : (int) Duration.ofNanos(over).toSeconds() + 1;
  }

  synchronized void failed(String who, long now) {
    Long debt = debts.get(who);
    debts.put(who, (debt == null || debt - now < 0 ? now : debt) + FORGOTTEN_NANOS);
  }
}
