package io.registrar.log.internal.transport;

import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.Connector;
import io.registrar.log.internal.transport.socket.NetworkLimits;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.Transport;
import io.registrar.log.net.Security;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Speaks the protocol, and says whatever it is told to. */
public final class RogueDialer {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Connector connector;

  private RogueDialer(Transport transport) {
    this.connector = new Connector(transport, TestPeer.QUICK);
  }

  public static RogueDialer with(Security security) throws IOException {
    return new RogueDialer(Transport.of(security, Optional.empty(), NetworkOptions.FLAGS));
  }

  /** Introduces itself under this place; gives back how the connection ended. */
  String connectAs(int id, InetSocketAddress to) throws IOException {
    return connect(to, hello(id));
  }

  public static Packet hello(int id) {
    Member member = new Member(new MemberId(id), new Incarnation(1));
    PeerIdentity who = new PeerIdentity(member, Optional.of(TestPeer.OURS));
    return new Packet(
        Packet.Kind.HELLO, Bytes.of(HelloCodec.write(new Hello(who, Map.of(), Optional.empty()))));
  }

  /**
   * Sends these packets, as far as anybody takes them; gives back what was said last, or that
   * nothing was.
   */
  public String connect(InetSocketAddress to, Packet... packets) throws IOException {
    try (Socket socket = Connection.unconnected()) {
      connector.connect(socket, to);
      Connection connection = connector.secure(socket, Optional.empty());
      connection.setReadTimeout((int) PATIENCE.toMillis());
      for (Packet packet : packets) {
        connection.write(packet);
      }
      while (true) {
        Packet packet = connection.read(NetworkLimits.DEFAULT.frameBytes());
        if (packet.kind() == Packet.Kind.REFUSED) {
          return packet.text();
        }
      }
    } catch (ConnectionRejectedException e) {
      throw new AssertionError("a member says what nobody says", e);
    } catch (java.net.SocketTimeoutException e) {
      throw new AssertionError("the connection did not end", e);
    } catch (java.io.EOFException | java.net.SocketException e) {
      return "closed without a word";
    }
  }
}
