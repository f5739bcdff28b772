package io.registrar.shedlock;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * By when each grant is certainly over, on this process's monotonic clock. Times are nanoseconds
 * since this object was made. Thread-safe.
 *
 * <p>What it learns is true whether or not the record that told it is current, or is ever
 * committed. So standbys may feed it from stale copies, and operations though they may run twice.
 */
final class LockCountdown {
  /** Longer than any process lives, and short enough that no sum overflows. */
  private static final Duration LONGEST = Duration.ofDays(36_500);

  private static final long REMEMBERED = TimeUnit.MINUTES.toNanos(1);

  final InstantSource wall;
  private final LongSupplier nanoTime;
  private final long origin;
  private final Map<String, Known> byGrant = new HashMap<>();

  private record Known(long end, long lastUsed, boolean released) {}

  LockCountdown(LongSupplier nanoTime, InstantSource wall) {
    this.wall = wall;
    this.nanoTime = nanoTime;
    this.origin = nanoTime.getAsLong();
  }

  long now() {
    return nanoTime.getAsLong() - origin;
  }

  static long after(long moment, Duration length) {
    return moment + (length.compareTo(LONGEST) > 0 ? LONGEST : length).toNanos();
  }

  /** Rounded up, so that a stored length is never too short; 0 if that moment has come. */
  long millisUntil(long moment) {
    return Math.max(0, (moment - now() + 999_999) / 1_000_000);
  }

  /** Notes that a grant is over by then at the latest, and returns the earliest end known. */
  synchronized long endsBy(String grant, long moment) {
    Known known = byGrant.get(grant);
    long end = known == null ? moment : Math.min(moment, known.end());
    byGrant.put(grant, new Known(end, now(), isReleased(grant)));
    return end;
  }

  /** Notes that this process has ended the grant's run, and that its lock rests until then. */
  synchronized void release(String grant, long moment) {
    byGrant.put(grant, new Known(endsBy(grant, moment), now(), true));
  }

  synchronized boolean isReleased(String grant) {
    Known known = byGrant.get(grant);
    return known != null && known.released();
  }

  /**
   * For how long the lock must still be held. A grant that is new here counts from now, unless its
   * run is over: the time that has passed since then is known only to the wall clock.
   */
  synchronized long millisLeft(StoredLock lock) {
    Duration left =
        byGrant.containsKey(lock.grant())
            ? Duration.ofMillis(lock.millisLeft())
            : lock.leftAt(wall.instant());
    return millisUntil(
        endsBy(lock.grant(), after(now(), left.isNegative() ? Duration.ZERO : left)));
  }

  /** Forgets the grants that no record has named for a while before that moment. */
  synchronized void forgetUnusedAt(long moment) {
    byGrant.values().removeIf(known -> moment - known.lastUsed() > REMEMBERED);
  }

  synchronized int size() {
    return byGrant.size();
  }
}
