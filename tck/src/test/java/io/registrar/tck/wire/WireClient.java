package io.registrar.tck.wire;

import io.registrar.spi.ClosedException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.wire.WireMessage.Reply;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Requests to one space of a {@link WireServer}, over a pool of connections. Thread-safe. */
class WireClient {
  private final InetSocketAddress server;
  private final String space;
  private final Queue<Socket> idle = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;
  volatile boolean connectsForEver;

  WireClient(InetSocketAddress server, String space) {
    this.server = server;
    this.space = space;
  }

  Reply get(long revision, Deadline end, String... keys) throws IOException {
    return ask(new WireMessage.Get(space, revision, List.of(keys)), end);
  }

  Reply page(long revision, String prefix, String after, Deadline end) throws IOException {
    return ask(new WireMessage.Page(space, revision, prefix, after), end);
  }

  /** After an exception the write may have been done, or may still be. */
  Reply write(Map<String, String> expected, Map<String, String> writes, Deadline end)
      throws IOException {
    return write(expected, writes, Duration.ZERO, end);
  }

  Reply write(Map<String, String> expected, Map<String, String> writes, Duration life, Deadline end)
      throws IOException {
    return ask(new WireMessage.Write(space, expected, writes, life.toMillis()), end);
  }

  UnavailableException unavailable(String call, Deadline end, @Nullable IOException cause) {
    return new UnavailableException(call + " at " + server + " failed within " + end, cause);
  }

  boolean isClosed() {
    return closed;
  }

  void requireOpen() throws ClosedException {
    if (closed) {
      throw new ClosedException("the storage at " + server + " was closed");
    }
  }

  /** A request in flight ends by itself, and its connection with it. */
  void close() {
    closed = true;
    for (Socket socket = idle.poll(); socket != null; socket = idle.poll()) {
      try {
        socket.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  Reply ask(WireMessage request, Deadline end) throws IOException {
    Socket socket = Objects.requireNonNullElseGet(idle.poll(), Socket::new);
    try {
      if (!socket.isConnected()) {
        socket.connect(server, connectsForEver ? 0 : end.timeoutMillis());
        socket.setTcpNoDelay(true);
      }
      socket.setSoTimeout(end.timeoutMillis());
      request.send(socket);
      Reply reply = (Reply) WireMessage.receive(new BufferedInputStream(socket.getInputStream()));
      idle.add(socket);
      if (closed) {
        close();
      }
      return reply;
    } catch (IOException e) {
      // Its reply may still come, and would be taken for the next request's.
      socket.close();
      throw e;
    }
  }
}
