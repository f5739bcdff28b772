package io.registrar.log;

import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.runtime.loop.ReplicaListener;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Footing;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Position;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Tracks the end of the log for readers, and the few entries that are void because their writer had
 * been fenced.
 */
final class EntryMonitor implements ReplicaListener {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition grown = lock.newCondition();
  private final Set<Long> withoutEffect = ConcurrentHashMap.newKeySet();
  private volatile long last;
  private volatile long version;
  private volatile boolean over;

  /** The last position that this member has learned. */
  long last() {
    return last;
  }

  /** How many entries were appended, as every replica counts them. */
  long version() {
    return version;
  }

  boolean counts(long position) {
    return !withoutEffect.contains(position);
  }

  /** Waits until the log goes beyond a position, the time runs out, or the member ends. */
  void awaitBeyond(long position, long nanos) throws InterruptedException {
    long left = nanos;
    lock.lockInterruptibly();
    try {
      while (last <= position && left > 0 && !over) {
        left = grown.awaitNanos(left);
      }
    } finally {
      lock.unlock();
    }
  }

  boolean isOver() {
    return over;
  }

  @Override
  public void reset(Footing footing) {
    withoutEffect.clear();
    version = footing.base().version();
    reach(footing.base().begin().value() - 1);
  }

  @Override
  public void chosen(Position position, Entry entry, ReplicaEvent.Effect effect) {
    if (entry.content() instanceof Content.Append append) {
      if (effect == ReplicaEvent.Effect.TAKEN) {
        version = append.version();
      } else {
        withoutEffect.add(position.value());
      }
    } else if (entry.content() instanceof Content.Cut cut && effect == ReplicaEvent.Effect.TAKEN) {
      withoutEffect.removeIf(gone -> gone < cut.base().begin().value());
    }
    reach(position.value());
  }

  private void reach(long position) {
    lock.lock();
    try {
      last = position;
      grown.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void onDelivery(ReplicaEvent delivery) {
    if (delivery instanceof ReplicaEvent.Stopped) {
      ended();
    }
  }

  @Override
  public void onNote(MemberId from, Bytes note) {
    // The standalone log uses no application notes.
  }

  @Override
  public void ended() {
    over = true;
    reach(last);
  }
}
