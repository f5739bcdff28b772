package io.registrar.shedlock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a request that comes at the start of a process wait until somebody leads. It also notes the
 * locks that it sees until then, because the wait must not outlast another run and then repeat it.
 * Thread-safe.
 */
final class FirstElection {
  /** Longer than the default lease, which this instance's killed predecessor may still hold. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

  private static final Logger LOG = LoggerFactory.getLogger(RegistrarLockProvider.class);
  private static final long POLL_MILLIS = 20;

  /** This thread probably starts the application, and so cannot wait for the address. */
  private final Thread starter = Thread.currentThread();

  private final LeaderElector elector;
  private final Set<String> seen = ConcurrentHashMap.newKeySet();
  private final AtomicInteger waiting = new AtomicInteger();
  private final AtomicBoolean skippedBeforeAddress = new AtomicBoolean();

  @GuardedBy("this")
  private @Nullable Deadline waitEnds;

  @GuardedBy("this")
  private @Nullable Deadline addressWaitEnds;

  private volatile boolean over;

  FirstElection(LeaderElector elector) {
    this.elector = elector;
  }

  /**
   * Waits if nobody has led yet, but could. Returns whether the request for this lock may go on.
   */
  boolean admits(String id) {
    if (over || elector.registrar().isPresent()) {
      // The run that this request starts may end before a waiting request for the same lock wakes
      // up. Noting the lock keeps that request from repeating the run.
      if (waiting.get() > 0) {
        seen.add(id);
      }
      return true;
    }
    waiting.incrementAndGet();
    try {
      return awaitAddress(id) && awaitWhileFree(id);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      waiting.decrementAndGet();
    }
  }

  /** Returns whether the elector has its address. This does not use up the wait for a leader. */
  private boolean awaitAddress(String id) throws InterruptedException {
    if (!Thread.currentThread().equals(starter)) {
      Deadline end = addressDeadline();
      while (elector.awaitsAddress() && !over && !end.hasPassed()) {
        Thread.sleep(POLL_MILLIS);
        check();
      }
    }
    boolean lacksAddress = elector.awaitsAddress();
    if (lacksAddress && !skippedBeforeAddress.getAndSet(true)) {
      LOG.info(
          "the lock '{}' is not granted, because the elector has no address yet; ask once the"
              + " application has started; further such skips are not logged",
          id);
    }
    return !lacksAddress;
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

  /**
   * Waits until somebody leads or the time is up, and returns whether this request may go on. A
   * lock in {@link #seen} has been held or asked for meanwhile, so the request would repeat that
   * run, and is refused. A request that goes on adds its lock there, which refuses all others that
   * wait for the same lock.
   */
  private boolean awaitWhileFree(String id) throws InterruptedException {
    Deadline end = deadline();
    for (check(); !over && !seen.contains(id); check()) {
      if (end.hasPassed()) {
        over = true;
        LOG.warn(
            "nobody leads {} s after the first request for a lock; no further request waits",
            LONGEST_WAIT.toSeconds());
      }
      Thread.sleep(POLL_MILLIS);
    }
    return seen.add(id);
  }

  private synchronized Deadline addressDeadline() {
    addressWaitEnds = addressWaitEnds == null ? Deadline.after(LONGEST_WAIT) : addressWaitEnds;
    return addressWaitEnds;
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
