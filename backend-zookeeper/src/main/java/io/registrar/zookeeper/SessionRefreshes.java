package io.registrar.zookeeper;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tells when ZooKeeper's leader, which alone expires sessions, has surely refreshed a client's.
 *
 * <p>A request refreshes nothing by being forwarded. The follower notes the session, and reports it
 * in its reply to the leader's next ping, which comes every half tick. A write that is sent after
 * that follows the report on the same connection, so its success proves that the report arrived.
 * Reconnections and new sessions spoil nothing, since the leader refreshes a session for both.
 *
 * <p>All moments are those of {@link System#nanoTime}. Thread-safe.
 */
final class SessionRefreshes {
  /** Clients are not told the tick, but servers grant at least two unless they are set not to. */
  private static final int HALF_TICKS_IN_A_TIMEOUT = 4;

  /** ZooKeeper's client pings when it has sent nothing for a third of the timeout. */
  private static final int PINGS_IN_A_TIMEOUT = 3;

  private record Contact(long sent, long reported) {}

  private final Deque<Contact> unreported = new ArrayDeque<>();
  private long refreshed;

  /**
   * @param connecting a moment before the client's first session was created
   */
  SessionRefreshes(long connecting) {
    refreshed = connecting;
  }

  /**
   * Notes a request of any kind. Only its answer shows that it has reached the server: it may have
   * waited behind a large commit, and arrived together with those that were sent much later.
   */
  synchronized void answered(long sent, long now, Duration timeout) {
    settle(now);
    unreported.add(new Contact(sent, now + timeout.toNanos() / HALF_TICKS_IN_A_TIMEOUT));
  }

  /**
   * If a write that is sent now succeeds, the session lasts a timeout from the returned moment.
   *
   * @param candidacy when the candidacy began; until then, only the client's pings may have kept
   *     the session
   */
  synchronized long provenByWrite(long now, long candidacy, Duration timeout) {
    settle(now);
    long reported = now - timeout.toNanos() / HALF_TICKS_IN_A_TIMEOUT;
    long pinged = earlier(reported, candidacy) - timeout.toNanos() / PINGS_IN_A_TIMEOUT;
    return later(refreshed, pinged);
  }

  private void settle(long now) {
    while (!unreported.isEmpty() && now - unreported.getFirst().reported() >= 0) {
      refreshed = later(refreshed, unreported.removeFirst().sent());
    }
  }

  private static long earlier(long one, long other) {
    return one - other < 0 ? one : other;
  }

  private static long later(long one, long other) {
    return one - other < 0 ? other : one;
  }
}
