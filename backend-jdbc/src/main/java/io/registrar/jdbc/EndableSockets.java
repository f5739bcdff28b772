package io.registrar.jdbc;

import io.registrar.jdbc.internal.postgres.LoginSockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Properties;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] Creates sockets whose close blocks for at most a second. Without a bound, closing a
 * TLS connection waits for any writer before it sends {@code close_notify}. That is forever if the
 * server has stopped reading, although the close was meant to unblock that writer.
 *
 * <p>Public only because the driver instantiates it by name.
 *
 * @hidden
 */
public final class EndableSockets extends SocketFactory {
  private static final int LINGER_SECONDS = 1;

  private final Properties login;

  /** For the driver. */
  public EndableSockets(Properties login) {
    this.login = login;
  }

  @Override
  public Socket createSocket() {
    Socket socket =
        new Socket() {
          /**
           * Read by the TLS layer. Not set in the kernel, where close would also wait for the peer.
           */
          @Override
          public int getSoLinger() {
            return LINGER_SECONDS;
          }
        };
    LoginSockets.note(login, socket);
    return socket;
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    return createSocket(host, port, null, 0);
  }

  @Override
  public Socket createSocket(String host, int port, @Nullable InetAddress from, int fromPort)
      throws IOException {
    return createSocket(InetAddress.getByName(host), port, from, fromPort);
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    return createSocket(host, port, null, 0);
  }

  @Override
  public Socket createSocket(InetAddress host, int port, @Nullable InetAddress from, int fromPort)
      throws IOException {
    Socket socket = createSocket();
    try {
      socket.bind(new InetSocketAddress(from, fromPort));
      socket.connect(new InetSocketAddress(host, port));
      return socket;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }
}
