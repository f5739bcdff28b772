package io.registrar.internal.registrar.outcome;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.OutOfMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Lets a callback wait for a stage that depends on an outcome. That outcome's completion is queued
 * behind the callback, so another thread completes it ahead of its turn.
 *
 * <p>Nothing tells which futures {@code allOf(...).join()} waits for. The candidates are therefore
 * all that the callback has submitted, and they are completed early only while it is parked in some
 * future. A watcher polls for that, so that the writer has no part in it. The next callback begins
 * only once all this has ended.
 */
final class AwaitedOutcomes {
  private static final long POLL_NANOS = 2_000_000;

  /** The watcher lingers, so that callbacks that merely submit do not each start a thread. */
  private static final int IDLE_POLLS = 50;

  private final ThreadFactory threads;

  // A stage that is completed early may wait in turn, hence several threads.
  @GuardedBy("this")
  private final Deque<OutcomeFuture<?>> candidates = new ArrayDeque<>();

  @GuardedBy("this")
  private final Deque<Thread> inTurn = new ArrayDeque<>();

  @GuardedBy("this")
  private boolean watched;

  @GuardedBy("this")
  private int idlePolls;

  private volatile boolean used;

  AwaitedOutcomes(ThreadFactory threads) {
    this.threads = threads;
  }

  /** Called within a callback. */
  synchronized void add(OutcomeFuture<?> future) {
    if (!watched) {
      Daemons.start("registrar-outcomes-watch", OutOfMemory.retrying(this::watch));
      watched = true;
    }
    if (!used) {
      inTurn.add(Thread.currentThread());
      used = true;
    }
    candidates.add(future);
    idlePolls = 0;
  }

  /** Called after a future's callbacks have returned. Waits for those that were run early. */
  void endTurn() {
    if (used) {
      leave();
      awaitOthers();
    }
  }

  private synchronized void leave() {
    inTurn.remove(Thread.currentThread());
    notifyAll();
  }

  private synchronized void awaitOthers() {
    boolean interrupted = false;
    while (!inTurn.isEmpty()) {
      try {
        wait();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    candidates.clear();
    used = false;
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void watch() {
    do {
      LockSupport.parkNanos(this, POLL_NANOS);
    } while (poll());
  }

  private synchronized boolean poll() {
    if (!inTurn.isEmpty()
        && inTurn.stream().allMatch(AwaitedOutcomes::waitsForAFuture)
        && candidates.stream().anyMatch(OutcomeFuture::isSettled)) {
      Thread early = threads.newThread(this::deliverSettled);
      early.start();
      inTurn.add(early);
    }
    watched = used || ++idlePolls < IDLE_POLLS;
    return watched;
  }

  private static boolean waitsForAFuture(Thread thread) {
    return LockSupport.getBlocker(thread) instanceof CompletableFuture.AsynchronousCompletionTask;
  }

  private void deliverSettled() {
    try {
      for (OutcomeFuture<?> next = takeSettled(); next != null; next = takeSettled()) {
        next.deliver();
      }
    } finally {
      leave();
    }
  }

  private synchronized @Nullable OutcomeFuture<?> takeSettled() {
    for (Iterator<OutcomeFuture<?>> each = candidates.iterator(); each.hasNext(); ) {
      OutcomeFuture<?> future = each.next();
      if (future.isSettled()) {
        each.remove();
        return future;
      }
    }
    return null;
  }
}
