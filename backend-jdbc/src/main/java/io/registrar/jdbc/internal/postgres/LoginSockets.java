package io.registrar.jdbc.internal.postgres;

import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Learns which socket a login uses. The driver does not show it, and creates it on a thread of its
 * own, so the login names itself in the properties that reach the socket factory.
 */
public final class LoginSockets implements AutoCloseable {
  private static final String PROPERTY = "registrarLogin";
  private static final Map<String, LoginSockets> UNDER_WAY = new ConcurrentHashMap<>();

  private final String name = UUID.randomUUID().toString();
  private volatile @Nullable Socket last;

  private LoginSockets() {}

  static LoginSockets of(Properties login) {
    LoginSockets sockets = new LoginSockets();
    login.setProperty(PROPERTY, sockets.name);
    UNDER_WAY.put(sockets.name, sockets);
    return sockets;
  }

  /** For the socket factory. Does nothing once the login has ended. */
  public static void note(Properties login, Socket socket) {
    LoginSockets sockets = UNDER_WAY.get(login.getProperty(PROPERTY, ""));
    if (sockets != null) {
      sockets.last = socket;
    }
  }

  /** Empty if the URL names another socket factory. */
  Optional<TcpEndpoints> route() {
    return Optional.ofNullable(last)
        .filter(Socket::isConnected)
        .map(socket -> new TcpEndpoints(socket.getLocalAddress(), socket.getInetAddress()));
  }

  @Override
  public void close() {
    UNDER_WAY.remove(name);
  }
}
