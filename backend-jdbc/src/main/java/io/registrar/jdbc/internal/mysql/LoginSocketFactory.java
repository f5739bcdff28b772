package io.registrar.jdbc.internal.mysql;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import javax.net.SocketFactory;

/** Notes the socket that a login uses. Public only because the driver instantiates it by name. */
public final class LoginSocketFactory extends SocketFactory {
  private static final ThreadLocal<Socket> LAST = new ThreadLocal<>();

  /** The socket of this thread's login, if the driver took it from here. */
  static Optional<Socket> last() {
    return Optional.ofNullable(LAST.get());
  }

  @Override
  public Socket createSocket() {
    LAST.set(new Socket());
    return LAST.get();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw new IOException("only unconnected sockets are made");
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress from, int fromPort)
      throws IOException {
    throw new IOException("only unconnected sockets are made");
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    throw new IOException("only unconnected sockets are made");
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort)
      throws IOException {
    throw new IOException("only unconnected sockets are made");
  }
}
