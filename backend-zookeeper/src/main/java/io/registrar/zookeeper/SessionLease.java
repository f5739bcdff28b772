package io.registrar.zookeeper;

import io.registrar.internal.Daemons;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.Op;

/**
 * Ends a leadership before its session can have expired, whatever any thread waits for. The client
 * usually reports a lost connection sooner, but through three threads that log on the way, and a
 * log may wait for a hung disk. Thread-safe.
 */
final class SessionLease {
  /** The lease ends earlier here than the session on the servers, in case our clock runs slow. */
  private static final int OWN_PERCENT = 90;

  /** The lease then outlasts about as long a silence as the connection: two thirds of a timeout. */
  private static final int READS_IN_A_TIMEOUT = 4;

  private final CountDownLatch ended = new CountDownLatch(1);
  private Deadline valid = Deadline.after(ChronoUnit.FOREVER.getDuration()); // guarded by this

  /**
   * From now on, the lease lasts only while reads find the leader's ephemeral node.
   *
   * @param release runs after the end; idempotent
   */
  void start(EnsembleClient ensemble, String node, Runnable release) {
    Duration timeout = ensemble.sessionTimeout();
    Duration length = timeout.multipliedBy(OWN_PERCENT).dividedBy(100);
    extend(Deadline.after(length));
    Daemons.start(
        "registrar-zookeeper-lease",
        () -> {
          Duration pause = timeout.dividedBy(READS_IN_A_TIMEOUT);
          while (!Uninterruptibly.await(valid().atMost(pause), ended::await) && !hasEnded()) {
            renew(ensemble, node, length);
          }
          release.run();
        });
  }

  /** Counts from the sending, since the servers cannot have heard of the session any earlier. */
  private void renew(EnsembleClient ensemble, String node, Duration length) {
    Deadline next = Deadline.after(length);
    ensemble
        .send(List.of(Op.getData(node)))
        .thenAccept(response -> response.data(0).ifPresent(found -> extend(next)));
  }

  /** An expired lease stays expired, because a caller may already have seen it end. */
  private synchronized void extend(Deadline next) {
    if (!hasEnded()) {
      valid = next;
    }
  }

  private synchronized Deadline valid() {
    return valid;
  }

  synchronized boolean hasEnded() {
    if (valid.hasPassed()) {
      end();
    }
    return ended.getCount() == 0;
  }

  void end() {
    ended.countDown();
  }

  boolean awaitEnd(Deadline deadline) throws InterruptedException {
    do {
      ended.await(Math.min(deadline.leftNanos(), valid().leftNanos()), TimeUnit.NANOSECONDS);
    } while (!hasEnded() && !deadline.hasPassed());
    return hasEnded();
  }
}
