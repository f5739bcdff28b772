package io.registrar.log.registry;

import io.registrar.internal.base.thread.Daemons;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets many members share the one address that the kit's proxy leads to. A connection to the {@link
 * #entrance} begins with the port of the member that it is for, which a {@link #line} adds.
 */
final class Switchboard implements Closeable {
  private interface Dialer {
    void connect(Socket client, Socket server) throws IOException;
  }

  private final ServerSocket listener;
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private volatile Optional<InetSocketAddress> route = Optional.empty();

  private Switchboard(int port) throws IOException {
    listener = new ServerSocket(port, 200, InetAddress.getByName("127.0.0.1"));
  }

  static Switchboard entrance(int port) throws IOException {
    Switchboard entrance = new Switchboard(port);
    entrance.start(
        (client, server) ->
            server.connect(local(new DataInputStream(client.getInputStream()).readInt())));
    return entrance;
  }

  /** Stands for the member at this port. It hangs up on everybody while it has no route. */
  static Switchboard line(int member) throws IOException {
    Switchboard line = new Switchboard(0);
    line.start(
        (client, server) -> {
          server.connect(line.route.orElseThrow(() -> new IOException("the line is cut")));
          server.getOutputStream().write(ByteBuffer.allocate(4).putInt(member).array());
        });
    return line;
  }

  static InetSocketAddress local(int port) {
    return new InetSocketAddress("127.0.0.1", port);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Ends the connections of a line, and leads later ones to an entrance or its proxy. */
  void route(Optional<InetSocketAddress> next) throws IOException {
    route = next;
    for (Socket client : clients) {
      client.close();
    }
  }

  private void start(Dialer dialer) {
    Daemons.start(
        "switchboard",
        () -> {
          try {
            while (true) {
              Socket client = listener.accept();
              clients.add(client);
              Daemons.start("switchboard-requests", () -> serve(client, dialer));
            }
          } catch (IOException closed) {
            return; // the listener was closed
          }
        });
  }

  private void serve(Socket client, Dialer dialer) {
    try (client;
        Socket server = new Socket()) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      dialer.connect(client, server);
      Daemons.start("switchboard-replies", () -> carry(server, client));
      carry(client, server);
    } catch (IOException unreachable) {
      return; // the client sees its connection end
    } finally {
      clients.remove(client);
    }
  }

  private static void carry(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException hungUp) {
      return; // the other side sees its connection end
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    route(Optional.empty());
  }
}
