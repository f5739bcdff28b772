package io.registrar.zookeeper;

import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.framework.state.ConnectionStateListener;

/**
 * Whether a client is connected. Curator's own {@code blockUntilConnected} measures by the wall
 * clock, so it outlasts its timeout by as much as that clock is set back. Thread-safe.
 */
final class Connectivity implements ConnectionStateListener {
  private boolean connected;

  @Override
  public synchronized void stateChanged(CuratorFramework client, ConnectionState state) {
    connected = state.isConnected();
    notifyAll();
  }

  /** Waits at most this long, and returns whether there is a connection. */
  synchronized boolean await(long time, TimeUnit unit) throws InterruptedException {
    if (!connected) {
      unit.timedWait(this, time);
    }
    return connected;
  }
}
