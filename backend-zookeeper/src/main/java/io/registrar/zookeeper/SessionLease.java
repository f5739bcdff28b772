package io.registrar.zookeeper;

import io.registrar.internal.Daemons;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.zookeeper.Op;

/**
 * Ends a leadership before its session can have expired, whatever any thread waits for. The client
 * usually reports a lost connection sooner, but through three threads that log on the way, and a
 * log may wait for a hung disk. Thread-safe.
 */
final class SessionLease {
  /** The lease ends earlier here than the session on the servers, in case our clock runs slow. */
  private static final int OWN_PERCENT = 90;

  /**
   * A renewal proves a refresh that is four renewals old, so the lease outlasts a silence of at
   * least 55% of a timeout. The connection outlasts two thirds at most.
   */
  private static final int REQUESTS_IN_A_TIMEOUT = 15;

  private final EnsembleClient ensemble;
  private final long candidacy = System.nanoTime();
  private final CountDownLatch grantedOrEnded = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private Deadline valid = Deadline.after(ChronoUnit.FOREVER.getDuration()); // guarded by this

  SessionLease(EnsembleClient ensemble) {
    this.ensemble = ensemble;
  }

  /** The time from one request to the next. */
  Duration pause() {
    return ensemble.sessionTimeout().dividedBy(REQUESTS_IN_A_TIMEOUT);
  }

  /**
   * Reads a node without waiting. A waiting candidate does this after each {@link #pause}, so that
   * its first renewal proves as recent a refresh as the later ones.
   */
  void prepare(String node) {
    if (ensemble.handle().isPresent()) {
      send(Op.getData(node));
    }
  }

  /**
   * From now on, the lease lasts only while the quorum confirms the leader's ephemeral node.
   *
   * @param node the node that has won; a latch that starts during a reconnection creates two, and
   *     may win with the first just before it deletes that
   * @param release runs after the end; idempotent
   */
  void start(Supplier<String> node, Runnable release) {
    Duration timeout = ensemble.sessionTimeout();
    Duration length = timeout.multipliedBy(OWN_PERCENT).dividedBy(100);
    extend(Deadline.after(length)); // limits the wait for the grant, which replaces it
    Daemons.start(
        "registrar-zookeeper-lease",
        () -> {
          do {
            renew(node.get(), timeout, length);
          } while (!Uninterruptibly.await(valid().atMost(pause()), ended::await) && !hasEnded());
          release.run();
        });
  }

  /**
   * Waits for the first renewal; false if it did not come. Until then nobody may lead, because the
   * election was won by a read, which says nothing about the session.
   */
  boolean awaitGrant(Deadline deadline) throws InterruptedException {
    return grantedOrEnded.await(deadline.leftNanos(), TimeUnit.NANOSECONDS) && !hasEnded();
  }

  /**
   * A follower that is cut off still answers reads and syncs. A check is a write that needs the
   * quorum, yet changes no node and triggers no watch.
   */
  private void renew(String node, Duration timeout, Duration length) {
    long refreshed = ensemble.refreshes().provenByWrite(System.nanoTime(), candidacy, timeout);
    Deadline next = Deadline.after(length.minusNanos(System.nanoTime() - refreshed));
    send(Op.check(node, -1))
        .thenAccept(
            response -> {
              if (response.failure().isEmpty() && !next.hasPassed()) {
                extend(next);
                grantedOrEnded.countDown();
              }
            });
  }

  private CompletableFuture<MultiResponse> send(Op request) {
    long sent = System.nanoTime();
    return ensemble
        .send(List.of(request))
        .thenApply(
            response -> {
              ensemble.refreshes().answered(sent, System.nanoTime(), ensemble.sessionTimeout());
              return response;
            });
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
    grantedOrEnded.countDown();
  }

  boolean awaitEnd(Deadline deadline) throws InterruptedException {
    do {
      ended.await(Math.min(deadline.leftNanos(), valid().leftNanos()), TimeUnit.NANOSECONDS);
    } while (!hasEnded() && !deadline.hasPassed());
    return hasEnded();
  }
}
