package io.registrar.log.internal.transport.socket;

import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/** Resolves, connects and secures outgoing connections. Thread-safe. */
public final class Connector {
  private final Transport transport;
  private final NetworkTiming timing;

  public Connector(Transport transport, NetworkTiming timing) {
    this.transport = transport;
    this.timing = timing;
  }

  /**
   * Resolves the host's name, which may block.
   *
   * @param attempt selects among the host's addresses, round-robin
   * @throws IOException there is no such host, or it may not be dialed; says why
   */
  public InetSocketAddress resolve(InetSocketAddress configured, int attempt) throws IOException {
    return allowed(lookUp(configured, attempt));
  }

  /** The first half of {@link #resolve}, for a caller that also wants to know a refused address. */
  public static InetSocketAddress lookUp(InetSocketAddress configured, int attempt)
      throws IOException {
    InetAddress[] hosts = InetAddress.getAllByName(configured.getHostString());
    return new InetSocketAddress(hosts[Math.floorMod(attempt, hosts.length)], configured.getPort());
  }

  /** Returns the address, or throws if it may not be dialed. */
  public InetSocketAddress allowed(InetSocketAddress address) throws IOException {
    transport.checkDial(address);
    return address;
  }

  /**
   * Blocks until connected. Closing the socket aborts the attempt.
   *
   * @throws IOException the attempt failed; the caller must close the socket
   */
  public void connect(Socket socket, InetSocketAddress address) throws IOException {
    socket.connect(address, (int) timing.hello().toMillis());
  }

  /**
   * Performs the TLS handshake, if configured. Blocks without a timeout; closing the socket aborts
   * it.
   *
   * @param to the expected member; empty to accept any member
   * @throws IOException authentication failed; the caller must close the socket
   */
  public Connection secure(Socket socket, Optional<MemberId> to) throws IOException {
    return Connection.over(socket, transport.dialed(socket, to));
  }

  /** A connection that was dialed has failed; see {@link Transport#failed}. */
  public void failed(Object whom, IOException failure) {
    transport.failed(whom, failure);
  }
}
