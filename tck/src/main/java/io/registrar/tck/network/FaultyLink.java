package io.registrar.tck.network;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** One connection through a {@link FaultProxy}, with a thread for each direction. */
final class FaultyLink {
  /** A request is taken as whole when its client has been quiet for this long. */
  private static final int WHOLE_MILLIS = 25;

  /** A larger request is sent in several writes, and takes the engine longer. */
  private static final int LARGE_BYTES = 8 << 10;

  /** Multiplies both waits for a large request, so that load does not split or delay it. */
  private static final int LARGE_FACTOR = 8;

  /** How long the answer to a held request is waited for; an engine may have none. */
  private static final Duration ANSWER = Deadline.scaled(Duration.ofMillis(400));

  private final FaultProxy proxy;
  private final FaultInjector injector;
  private final Socket client;
  private final Socket server = new Socket();
  private final AtomicInteger pumps = new AtomicInteger(2);
  private volatile boolean abandoned;
  private volatile boolean holds;

  /** The first bytes that the client has sent since the engine last sent any. */
  private volatile byte[] unanswered = new byte[0];

  /** Whether the engine's last bytes filled the buffer, and so may have ended within a message. */
  private volatile boolean withinAReply;

  FaultyLink(FaultProxy proxy, Socket client) {
    this.proxy = proxy;
    this.injector = proxy.injector;
    this.client = client;
  }

  /** Lets the held request go, and waits until the engine has dealt with it. */
  static void land(FaultInjector injector) {
    injector.released.complete(true);
    long millis = ANSWER.toMillis() * (injector.heldBytes < LARGE_BYTES ? 1 : LARGE_FACTOR);
    injector.landed.completeOnTimeout(false, millis, TimeUnit.MILLISECONDS).join();
  }

  void start(InetSocketAddress engine) {
    try {
      server.connect(engine, 5_000);
      server.setTcpNoDelay(true);
      client.setTcpNoDelay(true);
    } catch (IOException refused) {
      cut();
      return;
    }
    Daemons.start("proxy-requests", () -> pump(Direction.TO_SERVER, client, server));
    Daemons.start("proxy-replies", () -> pump(Direction.TO_CLIENT, server, client));
  }

  void cut() {
    close(client);
    close(server);
    proxy.forget(this);
  }

  private void pump(Direction direction, Socket from, Socket to) {
    byte[] buffer = new byte[FaultInjector.STREAM_BYTES];
    try {
      for (int count = from.getInputStream().read(buffer);
          count >= 0;
          count = from.getInputStream().read(buffer)) {
        noteAnswer(direction);
        if (!abandoned && !carry(direction, Arrays.copyOf(buffer, count), to)) {
          return;
        }
      }
      proxy.awaitEndOfSilence();
      to.shutdownOutput();
    } catch (IOException gone) {
      proxy.awaitEndOfSilence();
      cut();
    } finally {
      noteAnswer(direction);
      if (pumps.decrementAndGet() == 0) {
        cut();
      }
    }
  }

  private void noteAnswer(Direction direction) {
    if (direction == Direction.TO_CLIENT
        && holds
        && (injector.released.isDone() || server.isClosed())) {
      injector.landed.complete(true);
    }
  }

  /** Handles one chunk, and returns whether to keep forwarding in this direction. */
  private boolean carry(Direction direction, byte[] bytes, Socket to) throws IOException {
    if (direction == Direction.TO_SERVER && unanswered.length == 0) {
      unanswered = bytes;
    }
    FaultInjector.Action order = injector.decide(this, direction, bytes.length);
    if (order == FaultInjector.Action.INJECT) {
      return inject(direction, bytes, to);
    } else if (order == FaultInjector.Action.LOSE) {
      cut();
      return false;
    } else if (order == FaultInjector.Action.LAND_FIRST) {
      land(injector);
    }
    proxy.awaitEndOfSilence();
    if (direction == Direction.TO_CLIENT) {
      unanswered = new byte[0];
      withinAReply = bytes.length == FaultInjector.STREAM_BYTES;
    }
    to.getOutputStream().write(bytes);
    return true;
  }

  private boolean inject(Direction direction, byte[] bytes, Socket to) throws IOException {
    Fate fault = injector.fault;
    // What the engine sent unasked has no request that could be held.
    holds =
        direction == Direction.TO_SERVER
            && (fault.effect == Fate.Effect.LATE || fault.outlastsTheCall());
    if (!holds) {
      injector.landed.complete(false);
    }
    proxy.spreadFrom(this);
    injector.injected.complete(true);
    byte[] whole = holds ? withTheRest(bytes) : bytes;
    injector.resumed.join();
    if (fault.effect == Fate.Effect.WAITS) {
      proxy.awaitEndOfSilence();
      if (holds) {
        injector.released.join();
      }
      to.getOutputStream().write(whole);
      return true;
    } else if (holds) {
      abandoned = true;
      sendError();
      close(client);
      injector.released.join();
      server.getOutputStream().write(whole);
      // Deliver before closing: some engines drop pending requests when the connection closes.
      land(injector);
    } else if (fault.effect == Fate.Effect.TORN) {
      to.getOutputStream().write(bytes, 0, bytes.length / 2);
    } else {
      sendError();
    }
    cut();
    return false;
  }

  /** Sends the error only where a reply would begin; elsewhere the client would read it as data. */
  private void sendError() {
    byte[] request = unanswered;
    try {
      if (request.length > 0 && !withinAReply) {
        client.getOutputStream().write(proxy.errorFor(request));
      }
    } catch (IOException clientHasGone) {
      return;
    }
  }

  private byte[] withTheRest(byte[] first) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.write(first);
    readUntilQuiet(request, WHOLE_MILLIS);
    if (request.size() >= LARGE_BYTES) {
      readUntilQuiet(request, WHOLE_MILLIS * LARGE_FACTOR);
    }
    injector.heldBytes = request.size();
    return request.toByteArray();
  }

  private void readUntilQuiet(ByteArrayOutputStream request, int millis) throws IOException {
    client.setSoTimeout(millis);
    try {
      client.getInputStream().transferTo(request);
    } catch (SocketTimeoutException whole) {
      client.setSoTimeout(0);
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the proxy's " + socket, e);
    }
  }
}
