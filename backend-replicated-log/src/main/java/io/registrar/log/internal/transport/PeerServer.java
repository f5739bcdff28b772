package io.registrar.log.internal.transport;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.internal.base.net.ThisMachine;
import io.registrar.internal.base.thread.SurvivingTask;
import io.registrar.log.internal.transport.socket.ConnectionLimiter;
import io.registrar.log.internal.transport.socket.ConnectionThreads;
import io.registrar.log.internal.transport.socket.NetworkMeter;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The listening side: one thread accepts, and each connection has one of its own. */
final class PeerServer {
  private static final int BACKLOG = 512;

  /** The pause after a failed accept, such as when file descriptors run out. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final ServerSocket listening;
  private final ConnectionLimiter limiter;
  private final ConnectionHandshake handshake;
  private final ConnectionThreads threads;
  private final ThrottledLog log = NetworkMeter.newLog();

  private PeerServer(
      ServerSocket listening,
      ConnectionLimiter limiter,
      ConnectionHandshake handshake,
      ConnectionThreads threads) {
    this.listening = listening;
    this.limiter = limiter;
    this.handshake = handshake;
    this.threads = threads;
  }

  /**
   * Binds the port and starts the accept thread.
   *
   * @throws IOException if binding fails; the message names the address
   */
  static PeerServer start(
      NetworkOptions options,
      ConnectionLimiter limiter,
      ConnectionHandshake handshake,
      ConnectionThreads threads)
      throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      // A restarted member must not wait for its old connections to leave TIME_WAIT.
      socket.setReuseAddress(true);
      socket.bind(options.listen(), BACKLOG);
    } catch (IOException e) {
      socket.close();
      throw new IOException(
          "member "
              + options.self().value()
              + " cannot listen at "
              + options.listen()
              + ": "
              + Causes.message(e)
              + remedy(options),
          e);
    }
    PeerServer server = new PeerServer(socket, limiter, handshake, threads);
    if (!threads.start(SurvivingTask.loop(server::accept))) {
      socket.close();
      throw new IOException("no thread can be started to listen at " + options.listen());
    }
    return server;
  }

  /** Asks the interfaces, because the system's own message is localized. */
  private static String remedy(NetworkOptions options) {
    InetSocketAddress listen = options.listen();
    if (listen.isUnresolved()) {
      return "";
    }
    String id = options.spelling().apply("log_replica_id") + ", which is 1 unless it is set";
    if (!ThisMachine.lacks(listen.getAddress())) {
      return "; if "
          + listen.getPort()
          + " is this master's HTTP port, give the log a port of its own: "
          + options.spelling().apply("log_members")
          + " and "
          + options.spelling().apply("log_listen")
          + " take the log's port, not the HTTP port. Otherwise check "
          + id
          + ", and then what else listens there";
    }
    return "; "
        + ThisMachine.LACKS_ADDRESS
        + ". First check "
        + id
        + ". If the id is right, correct the address, or, if it is forwarded to this machine, set "
        + options.spelling().apply("log_listen")
        + " to an address that the machine has, or to 0.0.0.0:"
        + listen.getPort()
        + " for all of them";
  }

  InetSocketAddress address() {
    return new InetSocketAddress(listening.getInetAddress(), listening.getLocalPort());
  }

  private void accept() {
    while (!listening.isClosed()) {
      try {
        admit(listening.accept());
      } catch (IOException e) {
        if (!listening.isClosed()) {
          log.warn("accept", "No connection can be accepted now: {}", e.toString());
          LockSupport.parkNanos(PAUSE_NANOS);
        }
      }
    }
  }

  private void admit(Socket socket) throws IOException {
    limiter.accepted(socket);
    if (!threads.start(() -> handshake.serve(socket))) {
      limiter.left(socket, "no thread can be started to serve it");
    }
  }

  /** Stops listening. */
  void close() throws IOException {
    listening.close();
  }
}
