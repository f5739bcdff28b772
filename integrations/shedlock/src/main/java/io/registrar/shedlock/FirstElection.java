package io.registrar.shedlock;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a request that comes at the start of a process wait until somebody leads. It also notes the
 * locks that it sees until then, because the wait must not outlast another run and then repeat it.
 * Thread-safe.
 */
final class FirstElection {
  /** Longer than the default lease of a leader that was killed. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(RegistrarLockProvider.class);
  private static final long POLL_MILLIS = 20;

  private final LeaderElector elector;
  private final Set<String> seen = ConcurrentHashMap.newKeySet();
  private @Nullable Deadline waitEnds; // guarded by this
  private volatile boolean over;

  FirstElection(LeaderElector elector) {
    this.elector = elector;
  }

  /** Whether a request that is made now must wait. */
  boolean isPending() {
    return !over && elector.registrar().isEmpty();
  }

  /** To be called before any lock's record is removed. May block for a few seconds. */
  void check() {
    if (!over) {
      boolean decided = elector.health().state() != LeaderHealth.State.STANDING_BY || hasLeader();
      elector.lastCopy().stream()
          .flatMap(copy -> copy.registry().records().stored(StoredLock.TYPE.kind()))
          .forEach(stored -> seen.add(stored.key().id()));
      if (decided) {
        over = true;
      }
    }
  }

  /** Waits for it, and returns whether this lock has been free all that time. */
  boolean awaitWhileFree(String id) {
    Deadline end = deadline();
    try {
      for (check(); !over && !seen.contains(id); check()) {
        if (end.hasPassed()) {
          over = true;
          LOG.warn(
              "nobody leads {} s after the first request for a lock; no further request waits",
              LONGEST_WAIT.toSeconds());
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    return !seen.contains(id);
  }

  private synchronized Deadline deadline() {
    waitEnds = waitEnds == null ? Deadline.after(LONGEST_WAIT) : waitEnds;
    return waitEnds;
  }

  /** This master's own lease does not count, since it comes before its term. */
  private boolean hasLeader() {
    try {
      return elector.leader().isPresent();
    } catch (UnavailableException e) {
      LOG.debug("cannot tell yet who leads", e);
      return false;
    }
  }
}
