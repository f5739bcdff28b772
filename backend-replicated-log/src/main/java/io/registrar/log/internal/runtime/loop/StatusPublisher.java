package io.registrar.log.internal.runtime.loop;

import io.registrar.log.paxos.Phase;
import io.registrar.log.replica.ReplicaStatus;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** Publishes the replica's status, and lets other threads wait for changes. Thread-safe. */
final class StatusPublisher {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile ReplicaStatus status;

  StatusPublisher(ReplicaStatus first) {
    this.status = first;
  }

  ReplicaStatus now() {
    return status;
  }

  void publish(ReplicaStatus next) {
    if (next.equals(status)) {
      return;
    }
    lock.lock();
    try {
      status = next;
      changed.signalAll();
      if (next.hasEnded()) {
        ended.countDown();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Wakes all waiting threads so that they recheck their condition. */
  void wake() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the condition holds or the timeout expires, and returns the latest status. */
  ReplicaStatus await(Predicate<ReplicaStatus> condition, long nanos) throws InterruptedException {
    long left = nanos;
    lock.lockInterruptibly();
    try {
      while (!condition.test(status) && left > 0) {
        left = changed.awaitNanos(left);
      }
      return status;
    } finally {
      lock.unlock();
    }
  }

  /** Publishes that the replica has ended, with the progress in {@code last}. */
  void publishFailure(ReplicaStatus last, Throwable cause) {
    publish(
        new ReplicaStatus(
            last.member(),
            Phase.STOPPED,
            last.chosen(),
            last.footing(),
            last.base(),
            ReplicaStatus.Role.FOLLOWER,
            last.stopped(),
            cause));
  }

  /** Whether the replica has ended in time. Unlike {@link #await}, no commit wakes this. */
  boolean awaitEnd(long nanos) throws InterruptedException {
    return status.hasEnded() || ended.await(nanos, TimeUnit.NANOSECONDS);
  }
}
