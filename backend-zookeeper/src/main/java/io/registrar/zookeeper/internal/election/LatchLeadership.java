package io.registrar.zookeeper.internal.election;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Reports;
import io.registrar.spi.Leadership;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One candidacy. It ends permanently once it loses leadership. */
public final class LatchLeadership implements Leadership {
  private static final Logger LOG = LoggerFactory.getLogger(LatchLeadership.class);

  private final EnsembleClient ensemble;
  private final LeaderLatch latch;
  private final Consumer<LatchLeadership> onEnd;
  private final SessionLease clock;
  private final LastRenewal last;
  private final AtomicBoolean started = new AtomicBoolean();

  @GuardedBy("this")
  private Optional<LeaderNode> node = Optional.empty();

  public LatchLeadership(
      EnsembleClient ensemble,
      String path,
      String id,
      LastRenewal last,
      Consumer<LatchLeadership> onEnd) {
    this.ensemble = ensemble;
    this.latch = new LeaderLatch(ensemble.curator(), path, id);
    this.clock = new SessionLease(ensemble, path, last);
    this.last = last;
    this.onEnd = onEnd;
    latch.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            Reports.add(() -> LOG.debug("elected leader at {}", path));
          }

          @Override
          public void notLeader() {
            // Otherwise the latch would rejoin the election and could win unnoticed.
            resign();
          }
        });
  }

  /** Creates the candidate's node. */
  public void start() throws UnavailableException {
    last.refresh();
    try {
      started.set(true);
      latch.start();
    } catch (Exception e) {
      // Curator declares plain Exception.
      resign();
      throw new UnavailableException("joining the election failed: " + Causes.message(e), e);
    }
  }

  /** Waits until this candidate leads; false if the time ran out, or the wait was interrupted. */
  public boolean awaitElection(Deadline deadline) {
    try {
      while (!latch.await(
          Math.max(1, deadline.atMost(clock.pause()).leftNanos()), TimeUnit.NANOSECONDS)) {
        if (deadline.hasPassed() || hasEnded()) {
          return false;
        }
        last.refresh(); // so that most of the wait for a dead leader is over when its node goes
      }
      if (!ensemble.isAdmitted(deadline) || hasEnded() || !clock.awaitPredecessor(deadline)) {
        return false;
      }
      lead();
      return clock.awaitGrant(deadline);
    } catch (NoAnswerException e) {
      LOG.debug("cannot read the last renewal", e);
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Begins to renew the lease, once this candidate is elected. */
  private void lead() {
    try {
      clock.start(latch::getLastPathIsLeader, this::resign);
    } catch (Error e) { // without a thread, the node would stay although nobody leads
      resign();
      throw e;
    }
  }

  /** The node that has won. From the first call on, its deletion ends this leadership. */
  synchronized LeaderNode node(EnsembleClient ensemble) {
    if (node.isEmpty()) {
      node =
          Optional.of(new LeaderNode(ensemble, latch.getLastPathIsLeader(), clock, this::resign));
      node.get().watch();
    }
    return node.get();
  }

  boolean wasForbidden() {
    return clock.wasForbidden();
  }

  @Override
  public Optional<String> whyLost() {
    return clock.whyLost();
  }

  public boolean hasEnded() {
    return clock.hasEnded();
  }

  @Override
  public boolean awaitEnd(Duration timeout) throws InterruptedException {
    return clock.awaitEnd(Deadline.after(timeout));
  }

  @Override
  public void resign() {
    clock.end(); // first: Curator may block
    clock.withdraw(latch::getLastPathIsLeader);
    if (started.getAndSet(false)) {
      try {
        latch.close();
      } catch (IOException | IllegalStateException e) {
        LOG.warn("could not release the lease; it expires with the ZooKeeper session", e);
      }
    }
    onEnd.accept(this);
  }
}
