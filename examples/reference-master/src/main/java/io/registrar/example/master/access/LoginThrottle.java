package io.registrar.example.master.access;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits wrong passwords to a burst of ten, then one every six seconds. Counted per address and
 * name, so that an attacker at another address cannot lock a user out. Thread-safe.
 */
final class LoginThrottle {
  private static final long MOST = 10;
  private static final long FORGOTTEN_NANOS = Duration.ofSeconds(6).toNanos();
  private static final int MOST_KEPT = 10_000;

  /** For each key, the time at which all its failures will have expired. */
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
