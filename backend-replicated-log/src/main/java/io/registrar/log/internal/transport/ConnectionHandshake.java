package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.client.ClientHandshake;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionFailures;
import io.registrar.log.internal.transport.socket.ConnectionLimiter;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.NetworkMeter;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.internal.transport.socket.TlsMismatchException;
import io.registrar.log.internal.transport.socket.Transport;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;

/** Routes an accepted connection to the peer or client handshake, depending on its first packet. */
final class ConnectionHandshake {
  private final Transport transport;
  private final ConnectionLimiter limiter;
  private final NetworkMeter meter;
  private final PeerHandshake peers;
  private final Optional<ClientHandshake> clients;

  ConnectionHandshake(
      Transport transport,
      ConnectionLimiter limiter,
      NetworkMeter meter,
      PeerHandshake peers,
      Optional<ClientHandshake> clients) {
    this.transport = transport;
    this.limiter = limiter;
    this.meter = meter;
    this.peers = peers;
    this.clients = clients;
  }

  /** Serves a connection to its end, on this thread. */
  void serve(Socket accepted) {
    String why = "it was closed locally";
    try {
      Socket secured = transport.accepted(Connection.prepared(accepted));
      dispatchByFirstPacket(accepted, secured, Connection.over(accepted, secured));
    } catch (IOException e) {
      why = ConnectionFailures.describe(e);
      transport.failed(accepted.getRemoteSocketAddress(), e);
    } catch (RejectedExecutionException e) {
      why = "this member is shutting down";
    } finally {
      limiter.left(accepted, why);
    }
  }

  private void dispatchByFirstPacket(Socket accepted, Socket secured, Connection connection)
      throws IOException {
    try {
      Packet first = first(connection);
      Optional<Set<MemberId>> certified = transport.certified(secured);
      if (first.kind() == Packet.Kind.HELLO) {
        peers.accept(accepted, connection, first, certified);
      } else if (first.kind() == Packet.Kind.REQUEST && clients.isPresent()) {
        clients.get().answer(accepted, connection, first);
      } else if (first.kind() == Packet.Kind.REQUEST) {
        throw new ConnectionRejectedException(
            RejectReason.NOT_OURS, "this member does not serve clients");
      } else {
        throw new ConnectionRejectedException(
            RejectReason.NOT_OURS, "its first packet is not a hello");
      }
    } catch (ConnectionRejectedException e) {
      meter.refused(e.refusal(), connection.remote(), String.valueOf(e.getMessage()));
      limiter.dismiss(accepted);
      // FAILED tells the client that it may retry after an overload.
      Packet.Kind kind =
          e.refusal() == RejectReason.TOO_MANY_REQUESTS ? Packet.Kind.FAILED : Packet.Kind.REFUSED;
      connection.write(Packet.text(kind, e.refusal() + ": " + e.getMessage()));
      connection.drain();
    }
  }

  /** An unreadable first packet is taken to be another protocol. */
  private Packet first(Connection connection) throws IOException, ConnectionRejectedException {
    try {
      return connection.read(HelloCodec.MOST_BYTES);
    } catch (TlsMismatchException e) {
      transport.failed(connection.remote(), e);
      // The refusal goes out in the clear, which shows the cause to the other side too.
      throw new ConnectionRejectedException(RejectReason.NOT_OURS, ConnectionFailures.describe(e));
    } catch (ConnectionRejectedException e) {
      throw new ConnectionRejectedException(
          RejectReason.NOT_OURS, "its first bytes cannot be read: " + e.getMessage());
    }
  }
}
