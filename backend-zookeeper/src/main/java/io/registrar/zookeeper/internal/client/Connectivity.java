package io.registrar.zookeeper.internal.client;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.framework.state.ConnectionStateListener;

/**
 * Whether a client is connected. Curator's own {@code blockUntilConnected} measures by the wall
 * clock, so it outlasts its timeout by as much as that clock is set back. Thread-safe.
 */
public final class Connectivity implements ConnectionStateListener {
  /** Open while there is a connection. A wait on a monitor would pin a virtual thread. */
  private volatile CountDownLatch connected = new CountDownLatch(1);

  @Override
  public synchronized void stateChanged(CuratorFramework client, ConnectionState state) {
    if (state.isConnected()) {
      connected.countDown();
    } else if (connected.getCount() == 0) {
      connected = new CountDownLatch(1);
    }
  }

  /** Waits at most this long, and returns whether there is a connection. */
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    return connected.await(time, unit);
  }
}
