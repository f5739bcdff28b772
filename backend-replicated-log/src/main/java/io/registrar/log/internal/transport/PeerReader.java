package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionFailures;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.Packet;
import java.io.IOException;

/** The read loop of a member connection after the handshake. */
final class PeerReader {
  private final PeerConnections connections;
  private final Connection connection;

  PeerReader(PeerConnections connections, Connection connection) {
    this.connections = connections;
    this.connection = connection;
  }

  /** Dispatches packets until the connection ends, and returns why it ended. */
  String follow(PeerLink link, PeerStream stream) {
    try {
      while (stream.ending().isEmpty()) {
        Packet packet = connection.read(connections.options.limits().frameBytes());
        if (packet.kind() == Packet.Kind.REFUSED) {
          return "it has ended the connection: " + packet.text();
        }
        connections.received(link, stream, packet);
      }
      return stream.ending().orElseThrow();
    } catch (ConnectionRejectedException e) {
      connections.meter.refused(e.refusal(), stream.peer(), String.valueOf(e.getMessage()));
      stream.end(e.refusal() + ": " + e.getMessage());
      return String.valueOf(e.getMessage());
    } catch (IOException e) {
      return stream.ending().orElse(ConnectionFailures.describe(e));
    } finally {
      link.ended(stream);
      stream.end("it was closed from the other side");
    }
  }
}
