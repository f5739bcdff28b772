package io.registrar.log.internal.runtime.loop;

import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Tells a bad sector from a passing error of the disk: every read of one entry has failed for a
 * minute, and no long pause lay between them. Times are in nanoseconds. Thread-safe.
 */
final class ReadFailures {
  private static final long LASTING = TimeUnit.MINUTES.toNanos(1);

  /** Above the pause between a snapshot's attempts, and too short for two blips to suffice. */
  private static final long LONGEST_PAUSE = TimeUnit.SECONDS.toNanos(50);

  private record Streak(long first, long last) {}

  private final NavigableMap<Long, Streak> streaks = new TreeMap<>();

  /** Notes that the entries from one position up to, but without, another have been read. */
  synchronized void succeeded(long from, long until) {
    streaks.subMap(from, until).clear();
  }

  /**
   * Notes a failure, and answers whether it has lasted. If so, the count begins anew.
   *
   * @param began when the read began; a disk may take long to give up, and that is no pause
   */
  synchronized boolean hasLasted(long position, long began, long now) {
    streaks.values().removeIf(it -> began - it.last() > LONGEST_PAUSE);
    Streak before = streaks.remove(position);
    long first = before == null ? now : before.first();
    if (now - first >= LASTING) {
      return true;
    }
    streaks.put(position, new Streak(first, now));
    return false;
  }
}
