package io.registrar.zookeeper;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.zookeeper.internal.client.Access;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.node.Layout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the nodes that were created as {@link Access#OPEN}, or by our login as {@link
 * Access#READABLE}, in the background and with one request at a time. The nodes above the root stay
 * as they are, since others may share them.
 *
 * <p>The root is closed last, so that a successor sees unfinished work. A closed root proves
 * nothing, since a master with another setting may have led in between. So each takeover walks the
 * tree, but then waits until the rush of the failover is over. Thread-safe.
 */
final class PublicNodes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PublicNodes.class);
  private static final Duration AFTER_FAILOVER = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
  private static final ACL PUBLIC_READ = new ACL(ZooDefs.Perms.READ, new Id("world", "anyone"));

  private final EnsembleClient ensemble;
  private final String root;
  private final String election;
  private @Nullable Thread walker;

  PublicNodes(EnsembleClient ensemble, Layout layout) {
    this.ensemble = ensemble;
    this.root = layout.root();
    this.election = layout.election();
  }

  /** Begins a walk, in place of any earlier one. Does not block. */
  synchronized void beginClosing() {
    close();
    walker = Daemons.start("registrar-zookeeper-acl", this::walkUntilDone);
  }

  private void walkUntilDone() {
    try {
      for (boolean first = true; !walk(first); first = false) {
        Thread.sleep(AFTER_FAILURE.toMillis());
      }
    } catch (InterruptedException e) {
      LOG.debug("the walk of {} has been stopped", root);
    }
  }

  private boolean walk(boolean first) throws InterruptedException {
    try {
      if (closedFormOf(rightsOf(client(), root).access).isEmpty()) {
        Thread.sleep(AFTER_FAILOVER.toMillis());
      }
      long closed = closeTree(client(), root);
      if (closed > 0) {
        LOG.info(
            "{} nodes of {} were open or readable without a login, and are now closed; every"
                + " master, and any tool that reads them, needs the login",
            closed,
            root);
      }
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) { // Curator declares nothing narrower
      if (first) {
        LOG.warn(
            "nodes of {} may still be open or readable without a login; closing them is tried again ({})",
            root,
            Causes.message(e));
      }
      LOG.debug("closing the nodes of {} has failed", root, e);
      return false;
    }
  }

  private ZooKeeper client() throws Exception {
    return ensemble.curator().getZookeeperClient().getZooKeeper();
  }

  private long closeTree(ZooKeeper client, String path)
      throws KeeperException, InterruptedException {
    long closed = 0;
    try {
      Rights rights = rightsOf(client, path);
      if (path.equals(election)) {
        closed += closeNode(client, path, rights); // first, so that nobody joins after the listing
        for (String child : childrenOf(client, path)) {
          closed += closeTree(client, path + "/" + child);
        }
      } else if (isOpenCandidate(path, rights)) {
        ask(
            path,
            reply -> client.delete(path, -1, (code, at, any) -> reply.accept(code, at), null));
      } else {
        if (rights.stat.getNumChildren() > 0) {
          for (String child : childrenOf(client, path)) {
            closed += closeTree(client, path + "/" + child);
          }
        }
        closed += closeNode(client, path, rights);
      }
    } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
      LOG.debug("{} is gone, or belongs to another login", path);
    }
    return closed;
  }

  /**
   * A standby without the login can neither lead nor withdraw from a closed election, so its node
   * would keep all later ones from leading. A standby that has the login joins again.
   */
  private boolean isOpenCandidate(String path, Rights rights) {
    return path.startsWith(election + "/")
        && rights.stat.getEphemeralOwner() != 0
        && rights.access.equals(Access.OPEN.list());
  }

  /** Returns how many nodes it has closed: one or none. */
  private static int closeNode(ZooKeeper client, String path, Rights rights)
      throws KeeperException, InterruptedException {
    Optional<List<ACL>> closed = closedFormOf(rights.access);
    if (closed.isEmpty()) {
      return 0;
    }
    List<ACL> access = new ArrayList<>(closed.get()); // the client asks whether it contains null
    int version = rights.stat.getAversion();
    ask(
        path,
        reply ->
            client.setACL(
                path, access, version, (code, at, any, stat) -> reply.accept(code, stat), null));
    return 1;
  }

  private static List<String> childrenOf(ZooKeeper client, String path)
      throws KeeperException, InterruptedException {
    return ask(
        path,
        reply ->
            client.getChildren(
                path, false, (code, at, any, names) -> reply.accept(code, names), null));
  }

  private record Rights(List<ACL> access, Stat stat) {}

  private static Rights rightsOf(ZooKeeper client, String path)
      throws KeeperException, InterruptedException {
    return ask(
        path,
        reply ->
            client.getACL(
                path,
                new Stat(),
                (code, at, any, access, stat) -> reply.accept(code, new Rights(access, stat)),
                null));
  }

  private record Reply<T>(int code, T value) {}

  /** A blocking call would drop the leader's connection after {@code zookeeper.request.timeout}. */
  private static <T> T ask(String path, Consumer<BiConsumer<Integer, T>> request)
      throws KeeperException, InterruptedException {
    BlockingQueue<Reply<T>> replies = new ArrayBlockingQueue<>(1);
    request.accept((code, value) -> replies.add(new Reply<>(code, value)));
    Reply<T> reply = replies.take();
    if (reply.code != KeeperException.Code.OK.intValue()) {
      throw KeeperException.create(KeeperException.Code.get(reply.code), path);
    }
    return reply.value;
  }

  /**
   * Empty if the node is closed, or has other rights, which are an operator's choice. A readable
   * node keeps the entry of each identity, because its creator may have had some that we lack.
   */
  private static Optional<List<ACL>> closedFormOf(List<ACL> access) {
    if (access.equals(Access.OPEN.list())) {
      return Optional.of(Access.CLOSED.list());
    }
    return isReadable(access)
        ? Optional.of(access.stream().filter(entry -> !entry.equals(PUBLIC_READ)).toList())
        : Optional.empty();
  }

  private static boolean isReadable(List<ACL> access) {
    return access.size() > 1
        && access.contains(PUBLIC_READ)
        && access.stream()
            .allMatch(entry -> entry.equals(PUBLIC_READ) || entry.getPerms() == ZooDefs.Perms.ALL);
  }

  @Override
  public synchronized void close() {
    if (walker != null) {
      walker.interrupt();
    }
  }
}
