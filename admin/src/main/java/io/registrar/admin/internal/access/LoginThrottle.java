package io.registrar.admin.internal.access;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits wrong passwords to a burst of ten, then one every six seconds. Counted per address and
 * name, so that an attacker at another address cannot lock a user out. Thread-safe.
 */
final class LoginThrottle {
  private static final long MAX_BURST = 10;
  private static final long REFILL_NANOS = Duration.ofSeconds(6).toNanos();
  private static final int MAX_KEYS = 10_000;

  /** For each key, the time at which all its failures will have expired. */
  private final Map<String, Long> expiries =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > MAX_KEYS;
        }
      };

  /** Seconds to wait before the next try; 0 for none. */
  synchronized int secondsToWait(String key, long now) {
    Long expiry = expiries.get(key);
    long over = expiry == null ? 0 : expiry - now - (MAX_BURST - 1) * REFILL_NANOS;
    return over <= 0 ? 0 : (int) Duration.ofNanos(over).toSeconds() + 1;
  }

  synchronized void failed(String key, long now) {
    Long expiry = expiries.get(key);
    expiries.put(key, (expiry == null || expiry - now < 0 ? now : expiry) + REFILL_NANOS);
  }
}
