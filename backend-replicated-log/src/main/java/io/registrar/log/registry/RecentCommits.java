package io.registrar.log.registry;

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
  private final TreeMap<Long, Commit> kept = new TreeMap<>();
  private long after;
  private long latest;
  private long bytes;

  record Commit(long version, long epoch, EntryPayload changes, int encodedBytes) {}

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

  void add(Commit commit) {
    lock.lock();
    try {
      kept.put(commit.version(), commit);
      latest = commit.version();
      bytes += commit.encodedBytes();
      while (kept.size() > MOST || bytes > MOST_BYTES && kept.size() > 1) {
        Commit oldest = kept.pollFirstEntry().getValue();
        bytes -= oldest.encodedBytes();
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
    Map.Entry<Long, Commit> next;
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
    return next == null ? Optional.empty() : Optional.of(toEvent(next.getValue()));
  }

  /** On the reader's thread: the replica's has the next entry to accept. */
  private static ChangeEvent toEvent(Commit commit) throws DamagedException {
    try {
      return new ChangeEvent.Committed(
          commit.version(), commit.epoch(), commit.changes().toBatch());
    } catch (IllegalArgumentException e) {
      throw RegistryStateMachine.damaged(e);
    }
  }
}
