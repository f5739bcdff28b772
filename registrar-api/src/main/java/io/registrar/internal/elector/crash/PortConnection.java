package io.registrar.internal.elector.crash;

import io.registrar.internal.elector.crash.Suspicion.Finding;
import io.registrar.internal.elector.crash.Suspicion.Plain;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A standby's connection to the leader's port. It never sends a byte. Not thread-safe. */
final class PortConnection implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PortConnection.class);

  /** This is far below the system's connect timeout, which Java would report like a refusal. */
  private static final Duration ANSWERS_WITHIN = Duration.ofMillis(500);

  /**
   * The connection on which the master has last greeted; null before that, and once it is closed.
   */
  private @Nullable Socket held;

  private String lastFailure = "";

  /** Opens a new connection, which replaces the current one only if the given master answers. */
  Finding dial(InetSocketAddress address, String master) {
    Socket socket = new Socket(Proxy.NO_PROXY); // a proxy's refusal says nothing of the leader
    try {
      Deadline deadline = Deadline.after(ANSWERS_WITHIN);
      try {
        socket.connect(address, deadline.timeoutMillis());
      } catch (ConnectException e) {
        lastFailure = e.toString();
        release(socket);
        return new Suspicion.Refused(address);
      }
      PortGreeting greeting =
          PortGreeting.parse(firstLine(socket, deadline))
              .filter(it -> it.master().equals(master))
              .orElseThrow(() -> new IOException("another process answers there"));
      close();
      held = socket;
      return new Suspicion.Reached(address, greeting.identity());
    } catch (IOException e) {
      lastFailure = e.toString();
      release(socket);
      return Plain.INCONCLUSIVE;
    }
  }

  private static String firstLine(Socket socket, Deadline deadline) throws IOException {
    StringBuilder line = new StringBuilder();
    while (line.length() < PortGreeting.MOST_BYTES) {
      socket.setSoTimeout(deadline.timeoutMillis());
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new IOException("the connection was accepted and closed");
      }
      if (next == '\n') {
        break;
      }
      line.append((char) next);
    }
    return line.toString();
  }

  /** Returns the reason for the most recent failure to connect. */
  String lastFailure() {
    return lastFailure;
  }

  /** Whether the connection has ended within this time. */
  boolean awaitEnd(Duration timeout) {
    Socket socket = held;
    try {
      if (socket != null) {
        socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
        if (socket.getInputStream().read() >= 0) {
          return false; // a later release may send more after the greeting
        }
      }
    } catch (SocketTimeoutException stillOpen) {
      return false;
    } catch (IOException e) {
      LOG.debug("the connection to the leader was reset", e);
    }
    close();
    return true;
  }

  @Override
  public void close() {
    if (held != null) {
      release(held);
      held = null;
    }
  }

  private static void release(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.debug("cannot close {}", socket, e);
    }
  }
}
