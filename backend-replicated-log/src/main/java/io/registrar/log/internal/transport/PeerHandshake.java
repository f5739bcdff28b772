package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionLimiter;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Performs the handshake for incoming member connections. Thread-safe. */
final class PeerHandshake {
  private final PeerConnections connections;
  private final ConnectionLimiter limiter;
  private final ScheduledExecutorService timer;

  PeerHandshake(
      PeerConnections connections, ConnectionLimiter limiter, ScheduledExecutorService timer) {
    this.connections = connections;
    this.limiter = limiter;
    this.timer = timer;
  }

  /**
   * Completes a member's handshake, then reads its connection on this thread until it ends.
   *
   * @param certified the member ids in its certificate; empty without TLS
   * @throws ConnectionRejectedException the hello is rejected
   * @throws IOException the peer disconnected
   */
  void accept(
      Socket accepted, Connection connection, Packet first, Optional<Set<MemberId>> certified)
      throws IOException, ConnectionRejectedException {
    Hello hello = HelloCodec.read(first.content().toArray());
    connections.validate(hello, certified);
    checkCluster(hello, accepted, connection);
    MemberId peer = hello.who().member().id();
    boolean foreign = connections.isForeign(hello);
    limiter.admit(accepted);
    // Send our hello first: a registered stream may be written to immediately.
    connection.write(connections.identity());
    PeerStream stream = connections.stream(peer, connection, () -> limiter.dismiss(accepted));
    connections.withLink(
        peer,
        link -> {
          if (foreign) {
            visit(hello, link, stream, connection);
          } else {
            link.accepted(stream, hello.who().member());
            connections.learn(peer, hello.addresses());
          }
          return new PeerReader(connections, connection).follow(link, stream);
        });
    // Lets the peer read our reason for closing; returns at once if the peer closed.
    connection.drain();
  }

  /**
   * A refused caller without a log still gets a hello, without addresses. It needs that for its own
   * {@link JoinCheck}: to report another name, or to recognize this member's call.
   */
  private void checkCluster(Hello hello, Socket accepted, Connection connection)
      throws IOException, ConnectionRejectedException {
    try {
      connections.cluster.checkCaller(hello, accepted.getInetAddress());
    } catch (ConnectionRejectedException e) {
      if (hello.who().ensemble().isEmpty()) {
        connection.write(connections.identity(Map.of()));
      }
      throw e;
    }
  }

  /**
   * Briefly reads from a member of another ensemble. If it were rejected outright, a replica that
   * bootstrapped alone could not learn that another ensemble includes it.
   */
  private void visit(Hello hello, PeerLink link, PeerStream stream, Connection connection) {
    String ensemble = hello.who().ensemble().map(Object::toString).orElse("none");
    String why = "it belongs to ensemble " + ensemble + ", and this member to another";
    String whom = hello.who().member() + " at " + connection.remote();
    connections.meter.refused(RejectReason.OTHER_ENSEMBLE, whom, why);
    link.visited(stream);
    long delay = connections.options.timing().hello().toMillis();
    timer.schedule(() -> stream.end(why), delay, TimeUnit.MILLISECONDS);
  }
}
