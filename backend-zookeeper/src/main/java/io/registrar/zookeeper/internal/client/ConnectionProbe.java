package io.registrar.zookeeper.internal.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.stream.Collectors;
import org.apache.zookeeper.client.ConnectStringParser;

/**
 * Finds out why a client has no connection. ZooKeeper's client only logs that, once for each of its
 * attempts. Thread-safe.
 */
public final class ConnectionProbe {
  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final int CONNECT_MILLIS = 1_000;

  private final ZooKeeperUrl address;
  private volatile String found = "";

  @GuardedBy("this")
  private Deadline next = Deadline.after(Duration.ZERO);

  @GuardedBy("this")
  private boolean probing;

  public ConnectionProbe(ZooKeeperUrl address) {
    this.address = address;
  }

  /** What the last probe has found, to end a sentence with; may be empty. Does not block. */
  public synchronized String cause() {
    if (!probing && next.hasPassed()) {
      probing = true;
      Daemons.start("registrar-zookeeper-probe", this::probe);
    }
    return found;
  }

  /** What was found belongs to an outage that is over. */
  void forget() {
    found = "";
  }

  private void probe() {
    try {
      found =
          new ConnectStringParser(address.servers())
              .getServerAddresses().stream()
                  .map(ConnectionProbe::probe)
                  .collect(Collectors.joining("; ", " (", ")"));
    } finally {
      synchronized (this) {
        probing = false;
        next = Deadline.after(PERIOD);
      }
    }
  }

  private static String probe(InetSocketAddress server) {
    String name = server.getHostString() + ":" + server.getPort();
    try (Socket socket = new Socket(Proxy.NO_PROXY)) { // as ZooKeeper's client
      socket.connect(
          new InetSocketAddress(server.getHostString(), server.getPort()), CONNECT_MILLIS);
      return name + " accepts connections";
    } catch (IOException e) {
      return name + ": " + Causes.describe(e);
    }
  }
}
