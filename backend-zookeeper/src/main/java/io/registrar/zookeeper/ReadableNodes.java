package io.registrar.zookeeper;

import io.registrar.internal.Causes;
import io.registrar.internal.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
 * Closes the nodes that our login has created as {@link Access#READABLE}, in the background and
 * with one request at a time.
 *
 * <p>The root is closed last, so that a successor sees unfinished work. A closed root proves
 * nothing, since a master with another setting may have led in between. So each takeover walks the
 * tree, but then waits until the rush of the failover is over. Thread-safe.
 */
final class ReadableNodes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReadableNodes.class);
  private static final Duration AFTER_FAILOVER = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
  private static final ACL PUBLIC_READ = new ACL(ZooDefs.Perms.READ, new Id("world", "anyone"));

  private final EnsembleClient ensemble;
  private final String root;
  private @Nullable Thread walker;

  ReadableNodes(EnsembleClient ensemble, Layout layout) {
    this.ensemble = ensemble;
    this.root = layout.root();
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
      if (!isReadable(rightsOf(client(), root).access)) {
        Thread.sleep(AFTER_FAILOVER.toMillis());
      }
      long closed = closeTree(client(), root);
      if (closed > 0) {
        LOG.info(
            "{} nodes of {} were readable without a login, and are now closed; a tool that reads"
                + " them needs the login (zk_access=readable would have left them open)",
            closed,
            root);
      }
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) { // Curator declares nothing narrower
      if (first) {
        LOG.warn(
            "nodes of {} may still be readable without a login; closing them is tried again ({})",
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

  private static long closeTree(ZooKeeper client, String path)
      throws KeeperException, InterruptedException {
    long closed = 0;
    try {
      Rights rights = rightsOf(client, path);
      List<ACL> access = new ArrayList<>(rights.access);
      if (rights.stat.getNumChildren() > 0) {
        List<String> children =
            ask(
                path,
                reply ->
                    client.getChildren(
                        path, false, (code, at, any, names) -> reply.accept(code, names), null));
        for (String child : children) {
          closed += closeTree(client, path + "/" + child);
        }
      }
      if (isReadable(access)) {
        access.remove(PUBLIC_READ);
        int version = rights.stat.getAversion();
        ask(
            path,
            reply ->
                client.setACL(
                    path,
                    access,
                    version,
                    (code, at, any, stat) -> reply.accept(code, stat),
                    null));
        closed++;
      }
    } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
      LOG.debug("{} is gone, or belongs to another login", path);
    }
    return closed;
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

  /** A list with other rights is an operator's choice. A client may have several identities. */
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
