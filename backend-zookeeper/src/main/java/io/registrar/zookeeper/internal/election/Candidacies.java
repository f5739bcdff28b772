package io.registrar.zookeeper.internal.election;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.curator.CuratorZookeeperClient;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The candidacies of one client. When none is left, it deletes the election nodes that the client's
 * session still owns.
 *
 * <p>Curator can lose track of a node. If the reply to its creation is lost, Curator looks for the
 * node on a server that may not have it yet, and creates a second one. The first would win the
 * election unnoticed, and nobody would lead for as long as the session lives. Thread-safe.
 */
final class Candidacies {
  private static final Logger LOG = LoggerFactory.getLogger(Candidacies.class);

  private final CuratorZookeeperClient client;
  private final String election;
  private final Set<LatchLeadership> running = new HashSet<>();

  private Candidacies(CuratorZookeeperClient client, String election) {
    this.client = client;
    this.election = election;
  }

  /** Those that a client will have below this election node. */
  static Candidacies of(CuratorFramework curator, String election, LastRenewal last) {
    Candidacies candidacies = new Candidacies(curator.getZookeeperClient(), election);
    curator
        .getConnectionStateListenable()
        .addListener(
            (ignored, state) -> {
              if (state == ConnectionState.RECONNECTED) {
                last.refresh(); // clears the value of a lease that ended with the connection
                candidacies.deleteStrayNodes();
              }
            });
    return candidacies;
  }

  /** Call this before the candidacy creates its node. */
  synchronized void add(LatchLeadership candidacy) {
    running.add(candidacy);
  }

  synchronized void remove(LatchLeadership candidacy) {
    if (running.remove(candidacy)) {
      deleteStrayNodes();
    }
  }

  synchronized List<LatchLeadership> running() {
    return List.copyOf(running);
  }

  /**
   * Does not wait. A session's requests are served in order, so the listing cannot hold the node of
   * a candidacy that is added later. After a failure, the next end or reconnection tries again.
   */
  private synchronized void deleteStrayNodes() {
    if (!running.isEmpty() || !client.isConnected()) {
      return;
    }
    try {
      ZooKeeper handle = client.getZooKeeper();
      handle.sync(election, (code, path, context) -> logFailure(code, path), null);
      handle.getEphemerals(
          election,
          (code, context, nodes) -> {
            logFailure(code, election);
            if (code == Code.OK.intValue()) {
              nodes.forEach(node -> delete(handle, node));
            }
          },
          null);
    } catch (Exception e) { // Curator declares plain Exception; it means there is no connection
      LOG.debug("cannot look for stray nodes below {}", election, e);
    }
  }

  private static void delete(ZooKeeper handle, String node) {
    LOG.debug("deleting the stray election node {}", node);
    handle.delete(node, -1, (code, path, context) -> logFailure(code, path), null);
  }

  private static void logFailure(int code, String path) {
    if (code != Code.OK.intValue()) {
      LOG.debug("deleting stray nodes: ZooKeeper answered {} for {}", Code.get(code), path);
    }
  }
}
