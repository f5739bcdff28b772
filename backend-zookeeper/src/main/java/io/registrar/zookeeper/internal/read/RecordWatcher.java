package io.registrar.zookeeper.internal.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.NodeName;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the server name every record that changes during a read, which the journal does only for the
 * latest commits. The client delivers such an event before any response that shows its commit.
 *
 * <p>A server keeps one watch for a path and a connection, so the reads of a storage share it, and
 * the last one removes it. Thread-safe.
 */
public final class RecordWatcher implements Watcher {
  private static final Logger LOG = LoggerFactory.getLogger(RecordWatcher.class);

  private final EnsembleClient ensemble;
  private final String path;

  @GuardedBy("this")
  private final Set<Changes> open = new HashSet<>();

  public RecordWatcher(EnsembleClient ensemble, Layout layout) {
    this.ensemble = ensemble;
    this.path = layout.records();
  }

  /** The changes from now on. They are unknown if the server has not agreed to tell them. */
  Changes begin(Deadline deadline) {
    ensemble.awaitConnected(deadline);
    Changes changes = add();
    if (!Uninterruptibly.await(deadline, changes.answered::await)) {
      changes.lose("the server did not answer");
    }
    return changes;
  }

  /** Sends under the lock, as the removal does, so that the server gets both in this order. */
  private synchronized Changes add() {
    Changes changes = new Changes(ensemble.handle());
    open.add(changes);
    changes.handle.ifPresentOrElse(
        handle ->
            handle.addWatch(
                path,
                this,
                AddWatchMode.PERSISTENT_RECURSIVE,
                (code, node, context) -> changes.answer(Code.get(code)),
                null),
        () -> changes.answer(Code.CONNECTIONLOSS));
    return changes;
  }

  @Override
  public synchronized void process(WatchedEvent event) {
    if (event.getType() == Event.EventType.None) {
      // The watch returns with the connection, but does not tell what it has missed.
      open.forEach(changes -> changes.lose("the connection was " + event.getState()));
    } else {
      String node = event.getPath();
      NodeName.parse(node.substring(node.lastIndexOf('/') + 1)).ifPresent(this::changed);
    }
  }

  private synchronized void changed(NodeName name) {
    open.forEach(changes -> changes.note(name));
  }

  /** The names that one read has yet to read again. */
  final class Changes implements AutoCloseable {
    private final Optional<ZooKeeper> handle;
    private final CountDownLatch answered = new CountDownLatch(1);

    @GuardedBy("RecordWatcher.this")
    private Set<NodeName> names = new HashSet<>();

    @GuardedBy("RecordWatcher.this")
    private boolean lost;

    private Changes(Optional<ZooKeeper> handle) {
      this.handle = handle;
    }

    /**
     * What has changed since the previous call, at least up to the latest response.
     *
     * @return empty if changes may have been missed
     */
    Optional<Set<NodeName>> take() {
      // Another ZooKeeper session has another thread, whose responses may overtake these events.
      boolean sameSession = handle.equals(ensemble.handle());
      synchronized (RecordWatcher.this) {
        Set<NodeName> taken = names;
        names = new HashSet<>();
        lost |= !sameSession;
        return lost ? Optional.empty() : Optional.of(taken);
      }
    }

    private void note(NodeName name) {
      synchronized (RecordWatcher.this) {
        names.add(name);
      }
    }

    private void answer(Code code) {
      if (code != Code.OK) {
        lose("the answer was " + code);
      }
      answered.countDown();
    }

    private void lose(String why) {
      LOG.debug("a read has no watch on {}, and depends on the journal: {}", path, why);
      synchronized (RecordWatcher.this) {
        lost = true;
      }
    }

    @Override
    public void close() {
      synchronized (RecordWatcher.this) {
        open.remove(this);
        if (open.stream().noneMatch(other -> other.handle.equals(handle))) {
          handle.ifPresent(this::removeWatch);
        }
      }
    }

    /** Also without a connection, or the client would set it again on the next one. */
    private void removeWatch(ZooKeeper from) {
      from.removeAllWatches(
          path,
          WatcherType.Any,
          /* local= */ true,
          (code, node, context) -> LOG.debug("removing the watch on {}: {}", path, Code.get(code)),
          null);
    }
  }
}
