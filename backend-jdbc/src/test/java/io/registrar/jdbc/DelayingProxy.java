package io.registrar.jdbc;

import io.registrar.fixture.relay.Relay;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.tck.fault.Deadline;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A way to the server on which one connection's bytes can be kept back and delivered later, while
 * its client is cut off and connects anew: a request that is overtaken by its own settlement.
 *
 * <p>A request is recognised by a text in it, and must be small enough to arrive in one piece. Its
 * turn and its length vary: the search for blockers sends on another connection, and after a
 * garbage collection the driver first closes the statements that were collected.
 */
final class DelayingProxy implements AutoCloseable {
  private static final int ALL = Integer.MAX_VALUE;
  private static final int SYNC_BYTES = 5;

  private final Relay relay;
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private volatile Connection held;
  private String awaited;
  private int keepLast;

  DelayingProxy(InetSocketAddress server) throws IOException {
    relay = new Relay(server, this::carry);
  }

  InetSocketAddress address() {
    return relay.address();
  }

  /** Keeps the next request that contains the text, and all that follows on its connection. */
  synchronized void holdRequestWith(String text) {
    awaited = text;
    keepLast = ALL;
  }

  /** As {@link #holdRequestWith}, but passes on the request up to the Sync message that ends it. */
  synchronized void holdEndOfRequestWith(String text) {
    awaited = text;
    keepLast = SYNC_BYTES;
  }

  /** Whether that request has come. */
  synchronized boolean isHolding() {
    return held != null;
  }

  /** Cuts off the client whose bytes are kept; its server does not notice. */
  void cutClient() throws IOException {
    held.cut = true;
    held.client.close();
  }

  /** Delivers what was kept, and waits until the server has answered it or hung up. */
  void deliver() throws IOException {
    Connection connection = held;
    long answered = connection.answered;
    synchronized (this) {
      kept.writeTo(connection.server.getOutputStream());
      kept.reset();
      held = null;
    }
    Deadline.after(Duration.ofSeconds(20))
        .await(
            "the server has answered the straggler",
            () -> connection.ended || connection.answered > answered);
    if (connection.cut) {
      close(connection.server); // nobody else would end it
    }
  }

  private void carry(Socket client, Socket server) {
    Connection connection = new Connection(client, server);
    Daemons.start("relay-requests", () -> requests(connection));
    answers(connection);
  }

  private void requests(Connection connection) {
    byte[] buffer = new byte[64 << 10];
    try {
      int count = connection.client.getInputStream().read(buffer);
      while (count >= 0) {
        passOn(connection, buffer, count);
        count = connection.client.getInputStream().read(buffer);
      }
    } catch (IOException cut) {
      connection.cut = true;
    }
    if (connection != held) {
      close(connection.server);
    }
  }

  private synchronized void passOn(Connection connection, byte[] request, int count)
      throws IOException {
    int pass = connection == held ? 0 : count;
    if (awaited != null
        && new String(request, 0, count, StandardCharsets.ISO_8859_1).contains(awaited)) {
      awaited = null;
      held = connection;
      pass = Math.max(0, count - keepLast);
    }
    connection.server.getOutputStream().write(request, 0, pass);
    kept.write(request, pass, count - pass);
  }

  private void answers(Connection connection) {
    byte[] buffer = new byte[64 << 10];
    try {
      int count = connection.server.getInputStream().read(buffer);
      while (count >= 0) {
        connection.answered += count;
        if (!connection.cut) {
          connection.client.getOutputStream().write(buffer, 0, count);
        }
        count = connection.server.getInputStream().read(buffer);
      }
    } catch (IOException cut) {
      connection.cut = true;
    }
    connection.ended = true;
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    relay.close();
  }

  private static final class Connection {
    final Socket client;
    final Socket server;
    volatile long answered;
    volatile boolean cut;
    volatile boolean ended;

    Connection(Socket client, Socket server) {
      this.client = client;
      this.server = server;
    }
  }
}
