package io.registrar.internal.registrar.commit;

import io.registrar.internal.registrar.calls.CallSlot;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where a batch ends. Used by one thread at a time.
 *
 * <p>While deciding is quick compared with a commit, every caller should share one commit, so a
 * batch also takes the operations that arrive while it is decided. Once deciding is slow, the
 * storage should not wait for it: a large batch ends, and the next is decided during its commit.
 * This gives 1,000 callers on a log of three about 1.2 times the rate if a sync takes 2 ms.
 */
final class BatchFiller {
  /** A smaller batch does not repay a commit of its own and the switch to another thread. */
  static final int LARGE = 256;

  /**
   * A renewal of a lease is stamped when it is decided, and answered with its batch. Many slow
   * operations in one batch would use up the lease meanwhile, without any of them being a stall.
   */
  private static final long LONGEST_WITH_LEASES_NANOS = 250_000_000;

  private final CommittedState state;
  private final PendingOperations pending;
  private final WatchedSession session;
  private final CallSlot slot;
  private final boolean hasLeases;

  // Its operations are still the first pending ones, so a failure needs no care for it.
  private @Nullable PendingBatch ahead;
  private int lastSize;

  BatchFiller(
      CommittedState state,
      PendingOperations pending,
      WatchedSession session,
      CallSlot slot,
      boolean hasLeases) {
    this.hasLeases = hasLeases;
    this.state = state;
    this.pending = pending;
    this.session = session;
    this.slot = slot;
  }

  /**
   * Takes what is queued. The callers of one batch submit again almost simultaneously, so it waits
   * briefly for them: committing the first alone would make every round cost two commits.
   */
  void dequeue() {
    boolean idle =
        ahead == null
            ? pending.operations() == 0
            : pending.operations() == ahead.taken().size() && isQuick(ahead);
    if (idle && lastSize > 1) {
      pending.queue().awaitAtLeast(lastSize, session.shortWait());
    }
    pending.dequeue(0);
  }

  /** The batch that was decided during the last commit, or an empty one. */
  PendingBatch begin() {
    PendingBatch batch = ahead == null ? state.newBatch() : ahead;
    ahead = null;
    pending.remove(batch.taken().size());
    return batch;
  }

  /**
   * Moves pending operations into the batch.
   *
   * @param open whether operations that are still in the queue may join
   */
  void fill(PendingBatch batch, Clock clock, boolean open) {
    boolean room = true;
    while (room && (!isLarge(batch) || isQuick(batch))) {
      if (open && pending.operations() == 0 && isQuick(batch)) {
        pending.dequeue(batch.taken().size());
      }
      room = pending.moveFirst(batch, clock, slot);
    }
    pending.filled();
    lastSize = batch.taken().size();
  }

  /**
   * Decides operations on top of a batch until its commit has ended. They leave the pending ones,
   * and the caller must restore them.
   */
  void decideDuring(
      BackgroundCommit commit, PendingBatch inFlight, PendingBatch next, Clock clock) {
    boolean room = true;
    while (room && commit.isRunning()) {
      if (pending.operations() > 0) {
        room = pending.moveFirst(next, clock, slot);
      } else if (inFlight.taken().size() < LARGE) {
        // The batch in flight was cut short because its operations are slow. Another operation
        // could delay its answers.
        room = false;
      } else if (!pending.dequeueOperation(inFlight.taken().size() + next.taken().size())) {
        commit.pause();
      }
    }
  }

  /** Keeps what was decided during a commit. Call only if that commit has succeeded. */
  void goOnWith(PendingBatch next) {
    ahead = next.taken().isEmpty() ? null : next;
  }

  boolean isLarge(PendingBatch batch) {
    int size = batch.taken().size();
    return size >= LARGE
        || (hasLeases && size > 1 && batch.decidingNanos() > LONGEST_WITH_LEASES_NANOS);
  }

  /** A database's commit grows with its batch, so only a part of it is saved by sharing one. */
  private boolean isQuick(PendingBatch batch) {
    return batch.decidingNanos() < session.lastCommitNanos() / (isLarge(batch) ? 3 : 2);
  }
}
