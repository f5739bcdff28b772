package io.registrar.zookeeper.internal.election;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;

/**
 * The lease of a candidate that has won the latch. It ends by the clock, whatever any thread waits
 * for. The client usually reports a lost connection sooner, but through three threads that log on
 * the way, and a log may wait for a hung disk. Thread-safe.
 *
 * <p>At most one candidate holds a lease, whenever the servers expire its session:
 *
 * <ol>
 *   <li>A renewal is one transaction, which checks the leader's node and writes the session timeout
 *       into the election's parent. If it succeeds, the lease lasts nine tenths of that timeout
 *       from the moment when it was sent.
 *   <li>A candidate wins the latch once it has seen that all earlier nodes are gone. No renewal of
 *       theirs can succeed after that, so its next read of the parent shows the last one.
 *   <li>The winner waits the whole timeout from when it first saw that renewal ({@link
 *       LastRenewal}), which is after it was sent. So that lease has ended, unless the rates of the
 *       two monotonic clocks differ by more than a tenth.
 *   <li>Only then does the winner write the parent. It clears the value only after its own lease
 *       has ended, and only while its node or its value is still there.
 * </ol>
 *
 * <p>There is one exception, in which fencing alone protects the records: deposing clears the value
 * of a leader that is taken for dead.
 */
final class SessionLease {
  private static final int OWN_PERCENT = 90;

  /** Renewals overlap. One may wait for two syncs, which must fit into the lease with one pause. */
  private static final int REQUESTS_IN_A_TIMEOUT = 10;

  /** A paused process or a closed connection leaves fewer unanswered; a silent network may not. */
  private static final int UNANSWERED_IF_SLOW = 4;

  /**
   * A predecessor that has lost its connection clears its value a moment after its node is gone.
   */
  private static final Duration POLL = Duration.ofMillis(50);

  private final EnsembleClient ensemble;
  private final String election;
  private final LastRenewal last;
  private final CountDownLatch grantedOrEnded = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);
  private final AtomicInteger unanswered = new AtomicInteger();
  private volatile Optional<String> value = Optional.empty();
  private volatile boolean forbidden;
  private volatile boolean withdrawn;

  @GuardedBy("this")
  private Deadline valid = Deadline.after(ChronoUnit.FOREVER.getDuration());

  SessionLease(EnsembleClient ensemble, String election, LastRenewal last) {
    this.ensemble = ensemble;
    this.election = election;
    this.last = last;
  }

  /** The time from one request to the next. */
  Duration pause() {
    return ensemble.sessionTimeout().dividedBy(REQUESTS_IN_A_TIMEOUT);
  }

  /** Lets the latch's winner wait for the last lease; false if its time or candidacy ends first. */
  boolean awaitPredecessor(Deadline deadline) throws InterruptedException, NoAnswerException {
    for (Deadline over = last.read(deadline); !over.hasPassed(); over = last.read(deadline)) {
      if (awaitEnd(deadline.atMost(over.atMost(POLL).left())) || deadline.hasPassed()) {
        return false;
      }
    }
    return !hasEnded();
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
    value = Optional.of(LastRenewal.newValue(timeout));
    extend(Deadline.after(length)); // limits the wait for the grant, which replaces it
    Runnable renewals = SurvivingTask.loop(() -> renewUntilEnd(node, length));
    Daemons.start(
        "registrar-zookeeper-lease",
        () -> {
          renewals.run();
          release.run();
        });
  }

  private void renewUntilEnd(Supplier<String> node, Duration length) {
    while (!hasEnded()) {
      renew(node.get(), length);
      Uninterruptibly.await(valid().atMost(pause()), ended::await);
    }
  }

  /** Waits for the first renewal, before which nobody may lead; false if it did not come. */
  boolean awaitGrant(Deadline deadline) throws InterruptedException {
    return grantedOrEnded.await(deadline.leftNanos(), TimeUnit.NANOSECONDS) && !hasEnded();
  }

  /** The request that renews this lease, once it has started. */
  List<Op> renewal(String node) {
    return List.of(
        Op.check(node, -1), Op.setData(election, value.orElseThrow().getBytes(UTF_8), -1));
  }

  private void renew(String node, Duration length) {
    Deadline next = Deadline.after(length);
    unanswered.incrementAndGet();
    ensemble.send(renewal(node)).thenAccept(response -> answered(response, next));
  }

  private void answered(MultiResponse response, Deadline next) {
    if (hasEnded()) {
      return;
    }
    unanswered.decrementAndGet();
    if (response.failure().isEmpty()) {
      extend(next);
      grantedOrEnded.countDown();
    } else if (response.failure().get().code() == Code.NOAUTH) {
      forbidden = true;
      end();
    }
  }

  /** Whether the lease has ended because this client may not write the election's parent. */
  boolean wasForbidden() {
    return forbidden;
  }

  /**
   * Spares the successor its wait, after the end. The same transaction deletes the node, so a
   * renewal that is sent later fails, and so does a second withdrawal. Does not wait.
   *
   * <p>Each caller sends it until one has done so, because any of them may close the client next.
   */
  void withdraw(Supplier<String> node) {
    if (withdrawn) {
      return;
    }
    value.ifPresent(
        own -> {
          ensemble.send(LeaderNode.deletion(node.get(), -1));
          last.ended(own); // in case the node or the connection is gone
          withdrawn = true;
        });
  }

  /** Explains an end that came while renewals waited for their answers. */
  Optional<String> whyLost() {
    return unanswered.get() < UNANSWERED_IF_SLOW
        ? Optional.empty()
        : Optional.of(
            "its renewals were too slow, or it was cut off: ZooKeeper had not answered the last "
                + unanswered.get()
                + ". Check the servers' disks (they log 'fsync-ing the write ahead log' if syncs are"
                + " slow) and the network, or raise "
                + ensemble.connection().spelling().of("zk_session_timeout"));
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
