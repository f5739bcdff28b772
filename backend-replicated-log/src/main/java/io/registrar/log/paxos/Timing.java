package io.registrar.log.paxos;

/**
 * [Internal] Protocol intervals in ticks. The runtime defines the tick length, such as 100 ms;
 * safety never depends on it.
 *
 * @param heartbeat the interval between heartbeats of the coordinator (Paxos leader)
 * @param lease the coordinator's lease duration, from when it sent the heartbeat
 * @param grace the margin for clock drift: how much longer a member refuses campaigns, from when it
 *     received the heartbeat; this tolerates a drift of {@code grace / (lease + grace)}
 * @param retry the delay before an unanswered message is resent
 * @param backoff the minimum delay before a deposed coordinator retries; randomized up to twice
 *     this
 * @param status the interval between status messages to each peer
 * @param silence the time after which an unresponsive incarnation may be replaced
 * @param feedSilence the time after which a silent learner no longer delays truncation
 * @hidden
 */
public record Timing(
    int heartbeat,
    int lease,
    int grace,
    int retry,
    int backoff,
    int status,
    int silence,
    int feedSilence) {
  /** Defaults for a tick of 100 ms. */
  public static final Timing DEFAULT = new Timing(2, 15, 5, 4, 4, 10, 30, 600);

  /** Rejects intervals below one tick, and a lease that a heartbeat cannot renew. */
  public Timing {
    int least =
        Math.min(
            Math.min(Math.min(heartbeat, retry), Math.min(backoff, status)),
            Math.min(Math.min(silence, feedSilence), grace));
    if (least < 1 || lease <= heartbeat) {
      throw new IllegalArgumentException(
          "every interval must be at least one tick, and the lease longer than a heartbeat");
    }
  }
}
