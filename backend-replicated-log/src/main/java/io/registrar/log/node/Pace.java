package io.registrar.log.node;

import io.registrar.log.paxos.Timing;
import java.time.Duration;

/**
 * [For embedders] The election timeout and heartbeat interval, which detect a failed leader.
 *
 * @param election the election timeout, from the last heartbeat received. The coordinator's own
 *     lease is three quarters of it, which tolerates clock drift of a quarter
 * @param heartbeat the heartbeat interval; at most a quarter of {@code election}
 */
public record Pace(Duration election, Duration heartbeat) {
  /** Replaces a partitioned leader in just over a second, and one that exits immediately. */
  public static final Pace DEFAULT = new Pace(Duration.ofSeconds(1), Duration.ofMillis(100));

  private static final int TICKS_A_HEARTBEAT = 4;

  /** Rejects a heartbeat below 20 ms or above a quarter of the election timeout. */
  public Pace {
    if (heartbeat.toMillis() < 20 || heartbeat.multipliedBy(4).compareTo(election) > 0) {
      throw new IllegalArgumentException(
          "the heartbeat interval must be at least 20 ms and at most a quarter of the"
              + " election timeout; got "
              + heartbeat
              + " and "
              + election);
    }
  }

  /** How long a tick is. */
  public Duration tick() {
    return heartbeat.dividedBy(TICKS_A_HEARTBEAT);
  }

  /** The protocol intervals in ticks. */
  public Timing timing() {
    int whole = ticks(election);
    int driftMargin = whole / 4;
    // A lost message is sent again soon, however long an election may take.
    int retry = Math.max(2, Math.min(whole / 6, ticks(Duration.ofSeconds(1))));
    int lease = whole - driftMargin;
    int backoff = retry;
    int status = ticks(Duration.ofMillis(500));
    int silence = ticks(Duration.ofSeconds(3).plus(election));
    int feedSilence = ticks(Duration.ofSeconds(60));
    return new Timing(
        TICKS_A_HEARTBEAT, lease, driftMargin, retry, backoff, status, silence, feedSilence);
  }

  private int ticks(Duration length) {
    return (int) Math.max(1, Math.min(1_000_000, length.dividedBy(tick())));
  }
}
