package io.registrar.log.internal.runtime;

import io.registrar.log.paxos.Phase;
import io.registrar.log.replica.ReplicaStatus;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/** Where the replica's thread publishes how it stands, and others wait for it. Thread-safe. */
final class StatusPublisher {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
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
    } finally {
      lock.unlock();
    }
  }

  /** Lets everybody who waits look again whether to go on waiting. */
  void wake() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the condition holds, or the time has run out, and answers the last one. */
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

  /** Publishes that the replica has ended, having come as far as {@code last}. */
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
}
