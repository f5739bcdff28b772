package io.registrar.tck.fault;

import io.registrar.internal.base.thread.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * [For backend authors] A network between a client and a server on this machine that can be cut,
 * held back and slowed down: by direction, and by bytes.
 *
 * <pre>{@code
 * try (TcpProxy proxy = TcpProxy.to(server)) {
 *   connect(proxy.address());
 *   proxy.cutAfter(Direction.TO_CLIENT, 0);   // the request arrives, the reply does not
 *   ...
 * }
 * }</pre>
 *
 * <p>A fault set for a direction applies to all connections together, including later ones.
 * Loopback only. All methods may be called by any thread.
 */
public final class TcpProxy implements AutoCloseable {
  private static final int CONNECT_MILLIS = 5_000;
  private static final long RETRY_NANOS = 20_000_000;

  private final InetSocketAddress server;
  private final ServerSocket listener;
  private final Wire wire;
  private final Map<Direction, Valve> valves = new EnumMap<>(Direction.class);
  private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();
  private final Thread acceptor;

  /** Held while connecting, so that a connection visible at the server is also counted here. */
  private final Object connecting = new Object();

  private volatile Duration retryFor = Duration.ZERO;
  private volatile boolean refusing;
  private volatile boolean closed;

  private TcpProxy(InetSocketAddress server, ServerSocket listener, Wire wire) {
    this.server = server;
    this.wire = wire;
    this.listener = listener;
    for (Direction direction : Direction.values()) {
      valves.put(direction, new Valve());
    }
    acceptor = Daemons.start("proxy-" + listener.getLocalPort(), this::accept);
  }

  /** Starts a proxy to this server on a free port of the loopback address. */
  public static TcpProxy to(InetSocketAddress server) throws IOException {
    return over(Wire.UNLIMITED, server);
  }

  static TcpProxy over(Wire wire, InetSocketAddress server) throws IOException {
    return new TcpProxy(server, new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), wire);
  }

  /**
   * Retries a server that does not listen yet for this long before closing the client's connection.
   * The proxy accepts every connection, so a client that would retry a refused one cannot do that
   * itself.
   */
  public void retryServerFor(Duration time) {
    retryFor = time;
  }

  /** Where clients connect to. */
  public InetSocketAddress address() {
    return (InetSocketAddress) listener.getLocalSocketAddress();
  }

  /** How many bytes have been forwarded in this direction so far. */
  public long passed(Direction direction) {
    return valve(direction).passed();
  }

  /** The number of open connections. */
  public int connections() {
    synchronized (connecting) {
      return connections.size();
    }
  }

  /**
   * Forwards this many more bytes in this direction, then cuts, in both directions, the connection
   * that carries the next byte; that byte is lost. The other direction forwards everything received
   * until then. Fires once.
   */
  public void cutAfter(Direction direction, long bytes) {
    valve(direction).cutAfter(bytes);
  }

  /** Silently holds back all bytes in this direction; connections stay open. */
  public void hold(Direction direction) {
    valve(direction).hold();
  }

  /**
   * Forwards at most this many more bytes in this direction, then silently holds back the rest,
   * starting with the whole chunk that contains the next byte.
   */
  public void holdAfter(Direction direction, long bytes) {
    valve(direction).holdAfter(bytes);
  }

  /** Forwards what was held back. */
  public void release(Direction direction) {
    valve(direction).release();
  }

  /** From now on, delays bytes in this direction by at least this long. */
  public void delay(Direction direction, Duration by) {
    valve(direction).delay(by);
  }

  /** Ends this direction of every connection as if its sender had closed it; the other stays. */
  public void halfClose(Direction direction) {
    synchronized (connecting) {
      connections.forEach(connection -> connection.halfClose(direction));
    }
  }

  /** Cuts every open connection; new ones may be made. */
  public void cut() {
    synchronized (connecting) {
      connections.forEach(ProxiedConnection::cut);
    }
  }

  /** Cuts every connection, and cuts each new one at once, until {@link #heal}. */
  public void partition() {
    refusing = true;
    cut();
  }

  /** Clears all faults. */
  public void heal() {
    refusing = false;
    valves.values().forEach(Valve::heal);
  }

  /** Cuts all connections and stops the proxy. Idempotent. */
  @Override
  public void close() throws IOException {
    closed = true;
    listener.close();
    heal();
    cut();
    Deadline.after(Duration.ofSeconds(10))
        .await(
            "the proxy's threads have ended", () -> connections.isEmpty() && !acceptor.isAlive());
  }

  private Valve valve(Direction direction) {
    return java.util.Objects.requireNonNull(valves.get(direction));
  }

  private void accept() {
    while (!closed) {
      try {
        Socket client = listener.accept();
        synchronized (connecting) {
          if (refusing || closed) {
            client.close();
          } else {
            connect(client);
          }
        }
      } catch (IOException e) {
        // The listener was closed, and the loop ends; or one connection failed, and the next may
        // not.
        continue;
      }
    }
  }

  private void connect(Socket client) throws IOException {
    Socket toServer;
    try {
      wire.attach(client);
      toServer = connectToServer();
    } catch (IOException e) {
      client.close();
      throw e;
    }
    ProxiedConnection connection =
        new ProxiedConnection(client, toServer, wire, this::valve, connections::remove);
    connections.add(connection);
    connection.start();
  }

  private Socket connectToServer() throws IOException {
    long start = System.nanoTime();
    while (true) {
      Socket socket = new Socket();
      try {
        wire.attach(socket);
        socket.connect(server, CONNECT_MILLIS);
        return socket;
      } catch (IOException e) {
        socket.close();
        if (closed || System.nanoTime() - start >= retryFor.toNanos()) {
          throw e;
        }
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
  }
}
