package io.registrar.log.internal.transport.socket;

import java.time.Duration;

/**
 * The network's timeouts and intervals.
 *
 * @param pulse idle time before a keepalive is sent
 * @param silence time without input before a connection is closed
 * @param hello handshake timeout
 * @param firstRetry initial redial delay, doubled after each failure
 * @param longestRetry maximum redial delay
 */
public record NetworkTiming(
    Duration pulse, Duration silence, Duration hello, Duration firstRetry, Duration longestRetry) {
  /** Detects a dead connection within 3 s, and redials at least every 2 s. */
  public static final NetworkTiming DEFAULT =
      new NetworkTiming(
          Duration.ofMillis(500),
          Duration.ofSeconds(3),
          Duration.ofSeconds(3),
          Duration.ofMillis(50),
          Duration.ofSeconds(2));

  /** Rejects inconsistent durations. */
  public NetworkTiming {
    if (pulse.toMillis() < 1
        || silence.compareTo(pulse.multipliedBy(2)) < 0
        || hello.toMillis() < 1
        || firstRetry.toMillis() < 1
        || longestRetry.compareTo(firstRetry) < 0) {
      throw new IllegalArgumentException(
          "all durations must be at least 1 ms, silence at least two pulses, and"
              + " longestRetry at least firstRetry");
    }
  }
}
