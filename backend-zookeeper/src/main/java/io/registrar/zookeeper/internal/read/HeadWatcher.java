package io.registrar.zookeeper.internal.read;

import java.util.concurrent.Phaser;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;

/**
 * Advances when the head is written or the connection changes. All feeds of a storage share it, so
 * they hold one ZooKeeper watch at most.
 */
public final class HeadWatcher extends Phaser implements Watcher {
  public HeadWatcher() {
    super(1);
  }

  @Override
  public void process(WatchedEvent event) {
    wake();
  }

  synchronized void wake() {
    arrive();
  }
}
