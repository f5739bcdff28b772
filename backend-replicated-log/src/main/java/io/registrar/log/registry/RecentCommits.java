package io.registrar.log.registry;

import io.registrar.log.internal.port.StateMachine;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.DamagedException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * The latest commits one by one, bounded in number and bytes: what change feeds read. Thread-safe.
 */
final class RecentCommits {
  private static final int MOST = 10_000;
  private static final long MOST_BYTES = 8L << 20;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition added = lock.newCondition();
  private final TreeMap<Long, StateMachine.Appended> kept = new TreeMap<>();
  private long after;
  private long latest;
  private long bytes;

  /** Forgets all: nothing at or before this version is kept one by one. */
  void reset(long version) {
    lock.lock();
    try {
      kept.clear();
      bytes = 0;
      after = version;
      latest = version;
      added.signalAll();
    } finally {
      lock.unlock();
    }
  }

  void add(StateMachine.Appended commit) {
    lock.lock();
    try {
      kept.put(commit.version(), commit);
      latest = commit.version();
      bytes += commit.payload().size();
      while (kept.size() > MOST || bytes > MOST_BYTES && kept.size() > 1) {
        StateMachine.Appended oldest = kept.pollFirstEntry().getValue();
        bytes -= oldest.payload().size();
        after = oldest.version();
      }
      added.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Lets everybody who waits look again whether to go on waiting. */
  void wake() {
    lock.lock();
    try {
      added.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * What follows a version, waiting for it for so long; empty if nothing came.
   *
   * @param ended whether to wait no longer; whoever makes it true calls {@link #wake} then
   */
  Optional<ChangeEvent> next(long version, long nanos, BooleanSupplier ended)
      throws InterruptedException, DamagedException {
    Map.Entry<Long, StateMachine.Appended> next;
    long left = nanos;
    lock.lockInterruptibly();
    try {
      while (version == latest && left > 0 && !ended.getAsBoolean()) {
        left = added.awaitNanos(left);
      }
      if (version < after || version > latest) {
        return Optional.of(new ChangeEvent.StartFromSnapshot(after));
      }
      next = kept.higherEntry(version);
    } finally {
      lock.unlock();
    }
    return next == null ? Optional.empty() : Optional.of(decode(next.getValue()));
  }

  /** On the reader's thread: the replica's has the next entry to accept. */
  private static ChangeEvent decode(StateMachine.Appended commit) throws DamagedException {
    try {
      return new ChangeEvent.Committed(
          commit.version(), commit.epoch(), PayloadCodec.decode(commit.payload()).toBatch());
    } catch (IllegalArgumentException e) {
      throw RegistryStateMachine.damaged(e);
    }
  }
}
