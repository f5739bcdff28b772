package io.registrar.log.internal.runtime.loop;

import io.registrar.log.paxos.Timing;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tells whether a leader's disk stays behind a majority of the others. The others can choose an
 * entry before the leader has synced it. From that moment, the leader's sync is allowed as long
 * again as the others took for the entry, plus half an election timeout. A sync that ends after
 * that is <em>late</em>. The allowance grows with the others' time, so disks that are all slow are
 * not late, even if they are out of step. Times are those of {@link System#nanoTime}. Not
 * thread-safe.
 */
final class DiskLag {
  /** One slow sync proves nothing, and neither do two that are hours apart. */
  private static final int LEAST_LATE_SYNCS = 3;

  private record Outrun(long sequence, long at, long round) {}

  private final long lateNanos;
  private final long timeoutNanos;
  private final Deque<Outrun> unsynced = new ArrayDeque<>();
  private long lateSyncs;
  private long firstLateAt;
  private long lastLateAt;

  DiskLag(Timing timing, Duration tick) {
    this.lateNanos = tick.toNanos() * (timing.lease() + timing.grace()) / 2;
    this.timeoutNanos = tick.toNanos() * timing.silence();
  }

  /**
   * The others have chosen an entry that this disk will hold with this sequence number.
   *
   * @param round how long they took for it
   */
  void outrun(long sequence, long now, long round) {
    unsynced.add(new Outrun(sequence, now, round));
  }

  /** A sync has ended. */
  void synced(long through, long now) {
    Outrun oldest = unsynced.peek();
    if (oldest != null
        && oldest.sequence() <= through
        && now - oldest.at() >= oldest.round() + lateNanos) {
      firstLateAt = lateSyncs == 0 ? oldest.at() : firstLateAt;
      lastLateAt = now;
      lateSyncs++;
    } else {
      lateSyncs = 0;
    }
    while (!unsynced.isEmpty() && unsynced.peek().sequence() <= through) {
      unsynced.remove();
    }
  }

  /** Whether every sync has been late for the silence timeout, or one has hung for that long. */
  boolean staysBehind(long now) {
    Outrun oldest = unsynced.peek();
    return lateSyncs >= LEAST_LATE_SYNCS && lastLateAt - firstLateAt >= timeoutNanos
        || oldest != null && now - oldest.at() >= timeoutNanos;
  }
}
