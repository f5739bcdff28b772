package io.registrar.jdbc.internal.mysql;

import io.registrar.internal.base.message.Causes;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code abort} close the socket. MariaDB's driver would log in again and send {@code KILL}:
 * that hangs on a silent server, and exposes a commit that still waits for its replica.
 */
final class AbortableConnection implements InvocationHandler {
  private final Connection connection;
  private final Optional<Socket> socket;
  private volatile boolean aborted;

  private AbortableConnection(Connection connection, Optional<Socket> socket) {
    this.connection = connection;
    this.socket = socket;
  }

  /**
   * @param socket empty if the driver's own {@code abort} closes it
   */
  static Connection of(Connection connection, Optional<Socket> socket) {
    return (Connection)
        Proxy.newProxyInstance(
            AbortableConnection.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            new AbortableConnection(connection, socket));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    switch (method.getName()) {
      case "abort" -> abort();
      // MySQL's driver would set it later, on the pool's executor, and not always in order.
      case "setNetworkTimeout" -> connection.setNetworkTimeout(Runnable::run, (int) arguments[1]);
      case "isClosed" -> {
        return aborted || connection.isClosed();
      }
      case "unwrap" -> {
        return arguments[0] == Connection.class ? proxy : forward(method, arguments);
      }
      case "clearWarnings" -> {
        // The pool calls this on a connection's return, and evicts it if it fails.
        if (aborted) {
          throw new SQLException("the connection was aborted", "08003");
        }
        connection.clearWarnings();
      }
      default -> {
        return forward(method, arguments);
      }
    }
    return null;
  }

  private void abort() throws SQLException {
    aborted = true;
    try {
      if (socket.isPresent()) {
        socket.get().close();
      } else {
        connection.abort(Runnable::run);
      }
    } catch (IOException e) {
      throw new SQLException(Causes.message(e), "08006", e);
    }
  }

  private @Nullable Object forward(Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(connection, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
