package io.registrar.zookeeper.internal.write;

import io.registrar.spi.Floor;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.FenceNode;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.read.HeadReader;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.zookeeper.data.Stat;

/**
 * Raises the epoch in the fence node, so that all commits of earlier sessions and all earlier
 * takeovers fail their condition (rules 3.1 and 3.4).
 */
public final class ZooKeeperFencing {
  private final EnsembleClient ensemble;
  private final Layout layout;
  private final HeadReader nodes;

  public ZooKeeperFencing(EnsembleClient ensemble, Layout layout, HeadReader nodes) {
    this.ensemble = ensemble;
    this.layout = layout;
    this.nodes = nodes;
  }

  /** The position right after the takeover. */
  public FenceAndHead takeOver(String owner, Floor floor, Deadline deadline)
      throws StorageException, NoAnswerException {
    long session = ThreadLocalRandom.current().nextLong();
    while (true) {
      FenceAndHead seen = nodes.readLocal(deadline);
      if (seen.fence().session() == session) {
        // Ours: the write took effect, and its answer was lost.
        return seen;
      }
      long epoch = Math.addExact(Math.max(seen.epoch(), floor.epoch()), 1);
      FenceNode next = new FenceNode(epoch, session, owner);
      try {
        Optional<Stat> written = nodes.write(seen.replaceFence(layout, next), deadline);
        if (written.isPresent()) {
          return after(next, written.get(), seen, deadline);
        }
      } catch (NoAnswerException e) {
        ensemble.backOff(deadline, e);
      }
      // Another takeover came between, or this server lags, or the answer was lost.
      nodes.catchUp(deadline);
    }
  }

  private FenceAndHead after(FenceNode ours, Stat written, FenceAndHead before, Deadline deadline)
      throws StorageException, NoAnswerException {
    FenceAndHead now = nodes.readLocal(deadline);
    while (now.zxid() < written.getMzxid()) {
      nodes.catchUp(deadline);
      now = nodes.readLocal(deadline);
    }
    return now.fence().equals(ours)
        ? now
        : new FenceAndHead(
            ours,
            written.getVersion(),
            before.head(),
            before.headZnodeVersion(),
            written.getMzxid());
  }
}
