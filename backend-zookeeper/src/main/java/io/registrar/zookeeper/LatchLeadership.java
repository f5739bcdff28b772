package io.registrar.zookeeper;

import io.registrar.spi.Leadership;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One candidacy. It ends permanently once it loses leadership. */
final class LatchLeadership implements Leadership {
  private static final Logger LOG = LoggerFactory.getLogger(LatchLeadership.class);

  private final LeaderLatch latch;
  private final Consumer<LatchLeadership> onEnd;
  private final SessionLease clock = new SessionLease();
  private final AtomicBoolean started = new AtomicBoolean();
  private Optional<LeaderNode> node = Optional.empty(); // guarded by this

  LatchLeadership(
      CuratorFramework curator, String path, String id, Consumer<LatchLeadership> onEnd) {
    this.latch = new LeaderLatch(curator, path, id);
    this.onEnd = onEnd;
    latch.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            LOG.debug("elected leader at {}", path);
          }

          @Override
          public void notLeader() {
            // Otherwise the latch would rejoin the election and could win unnoticed.
            resign();
          }
        });
  }

  /** Creates the candidate's node. */
  void start() throws UnavailableException {
    try {
      started.set(true);
      latch.start();
    } catch (Exception e) {
      // Curator declares plain Exception.
      resign();
      throw new UnavailableException("joining the election failed: " + e.getMessage(), e);
    }
  }

  /** Waits until this candidate leads; false if the time ran out, or the wait was interrupted. */
  boolean awaitElection(Deadline deadline) {
    try {
      return latch.await(Math.max(1, deadline.leftNanos()), TimeUnit.NANOSECONDS) && !hasEnded();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Begins the lease, once this candidate is elected. */
  void lead(EnsembleClient ensemble) {
    try {
      clock.start(ensemble, latch.getLastPathIsLeader(), this::resign);
    } catch (Error e) { // without a thread, the node would stay although nobody leads
      resign();
      throw e;
    }
  }

  /** The node that has won. From the first call on, its deletion ends this leadership. */
  synchronized LeaderNode node(EnsembleClient ensemble) {
    if (node.isEmpty()) {
      node = Optional.of(new LeaderNode(ensemble, latch.getLastPathIsLeader(), this::resign));
      node.get().watch();
    }
    return node.get();
  }

  boolean hasEnded() {
    return clock.hasEnded();
  }

  @Override
  public boolean awaitEnd(Duration timeout) throws InterruptedException {
    return clock.awaitEnd(Deadline.after(timeout));
  }

  @Override
  public void resign() {
    clock.end(); // first: Curator may block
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
