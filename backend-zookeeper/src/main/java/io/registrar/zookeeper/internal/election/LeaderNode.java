package io.registrar.zookeeper.internal.election;

import io.registrar.zookeeper.internal.client.EnsembleClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The election node of a leader that others may depose by deleting it. Curator's latch would not
 * notice that.
 *
 * <p>A renewal raises the version of the node's parent, on which the deletion is conditional. It
 * leaves the node itself alone: a write there would use up the watch by which the next candidate's
 * latch waits for its turn. Thread-safe.
 */
final class LeaderNode {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderNode.class);

  private final EnsembleClient ensemble;
  private final String path;
  private final SessionLease lease;
  private final Runnable end;
  private final AtomicBoolean renewing = new AtomicBoolean();

  /**
   * @param end ends the leadership; idempotent
   */
  LeaderNode(EnsembleClient ensemble, String path, SessionLease lease, Runnable end) {
    this.ensemble = ensemble;
    this.path = path;
    this.lease = lease;
    this.end = end;
  }

  /**
   * The request that deletes a leader's node, and clears its last renewal.
   *
   * @param parentVersion as it was read, so that a later renewal fails the request; or -1
   */
  static List<Op> deletion(String path, int parentVersion) {
    return List.of(Op.setData(parentOf(path), new byte[0], parentVersion), Op.delete(path, -1));
  }

  /** It has a random part and a sequence number, so no other node has it. */
  String name() {
    return ZKPaths.getNodeFromPath(path);
  }

  /** Ends the leadership as soon as the node is gone. A lost connection ends it anyway. */
  void watch() {
    ensemble.handle().ifPresentOrElse(this::watch, end);
  }

  private void watch(ZooKeeper handle) {
    handle.getData(
        path,
        event -> {
          if (event.getType() == EventType.NodeDeleted) {
            end.run();
          } else if (event.getType() == EventType.NodeDataChanged) {
            watch(handle);
          }
        },
        (code, node, context, data, stat) -> {
          if (code != Code.OK.intValue()) {
            LOG.debug("cannot watch {}: ZooKeeper answered {}", node, Code.get(code));
            end.run();
          }
        },
        null);
  }

  /** Does not wait. */
  void renew() {
    if (renewing.compareAndSet(false, true)) {
      ensemble
          .send(lease.renewal(path))
          .whenComplete(
              (response, failure) -> {
                renewing.set(false);
                if (failure != null || response.failure().isPresent()) {
                  LOG.debug("cannot renew {}: {}", path, response, failure);
                }
              });
    }
  }

  private static String parentOf(String path) {
    return ZKPaths.getPathAndNode(path).getPath();
  }
}
