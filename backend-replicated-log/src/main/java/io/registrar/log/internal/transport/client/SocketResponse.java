package io.registrar.log.internal.transport.client;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.port.ClientHandler;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.port.LogClient;
import io.registrar.log.internal.port.RequestRefusedException;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionFailures;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.Connector;
import io.registrar.log.internal.transport.socket.NetworkLimits;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.internal.transport.socket.NetworkTiming;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.SocketDeadline;
import io.registrar.log.internal.transport.socket.TlsMismatchException;
import io.registrar.log.paxos.Bytes;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A streamed response that buffers at most four parts. One thread at a time may read it; any may
 * close it.
 */
public final class SocketResponse implements LogClient.Response {
  private static final int AHEAD = 4;
  private static final int UNBOUNDED = 1 << 30;

  /** A response part, a failure, or, if both are null, the normal end. */
  private record Event(@Nullable Bytes part, @Nullable IOException failure) {}

  private final InetSocketAddress member;
  private final Socket socket;
  private final Consumer<SocketResponse> closing;
  private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
  private final Semaphore room = new Semaphore(AHEAD);
  private @Nullable Connection connection;
  private final AtomicBoolean closed = new AtomicBoolean();
  private @Nullable Event last;

  SocketResponse(InetSocketAddress member, Socket socket, Consumer<SocketResponse> closing) {
    this.member = member;
    this.socket = socket;
    this.closing = closing;
  }

  /** Connects, sends the request and reads the whole response, on this thread. */
  void receive(
      Connector connector,
      InetSocketAddress address,
      ClientRequest request,
      ScheduledExecutorService timer) {
    Event end;
    try {
      Connection open = ask(connector, address, request, timer);
      open.setReadTimeout((int) ClientHandler.SILENCE.toMillis());
      end = readParts(open);
    } catch (TlsMismatchException e) {
      String remedy = TlsMismatchException.remedy(NetworkOptions.FLAGS);
      end = lost(new IOException(e.getMessage() + "; " + remedy, e));
    } catch (IOException e) {
      end = lost(e);
    } catch (ConnectionRejectedException | RejectedExecutionException e) {
      end = lost(new IOException(Causes.message(e), e));
    }
    Connection.close(socket);
    events.add(end);
  }

  private Connection ask(
      Connector connector,
      InetSocketAddress address,
      ClientRequest request,
      ScheduledExecutorService timer)
      throws IOException {
    connector.connect(socket, address);
    SocketDeadline deadline = SocketDeadline.of(socket, NetworkTiming.DEFAULT.hello(), timer);
    try {
      Connection open = connector.secure(socket, Optional.empty());
      synchronized (this) {
        open.write(new Packet(Packet.Kind.REQUEST, Bytes.of(ClientRequestCodec.write(request))));
        connection = open;
      }
      return open;
    } finally {
      deadline.meet();
    }
  }

  private Event readParts(Connection open) throws IOException, ConnectionRejectedException {
    while (true) {
      Packet packet = open.read(NetworkLimits.DEFAULT.frameBytes());
      switch (packet.kind()) {
        case PART -> {
          room.acquireUninterruptibly();
          events.add(new Event(packet.content(), null));
        }
        case PULSE -> {
          // A keepalive needs no action.
        }
        case END -> {
          return new Event(null, null);
        }
        case DENIED, REFUSED -> {
          return new Event(
              null, new RequestRefusedException(member + " refuses: " + packet.text()));
        }
        case FAILED -> {
          return lost(new IOException(packet.text()));
        }
        default -> throw new IOException("it speaks another protocol");
      }
    }
  }

  private Event lost(IOException cause) {
    return new Event(
        null,
        new IOException(
            "no answer from " + member + ": " + ConnectionFailures.describe(cause), cause));
  }

  @Override
  public Optional<Bytes> next(Duration within) throws IOException {
    Event event = last;
    try {
      event = event != null ? event : events.poll(within.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for " + member);
    }
    if (event == null) {
      throw new SocketTimeoutException(member + " sent nothing for " + within.toMillis() + " ms");
    }
    if (event.part() != null) {
      room.release();
      return Optional.of(event.part());
    }
    last = event;
    if (event.failure() != null) {
      throw event.failure();
    }
    return Optional.empty();
  }

  /** Sends a keepalive. */
  synchronized void beat() {
    if (connection != null && !closed.get()) {
      try {
        connection.write(Packet.pulse());
      } catch (IOException e) {
        // The reader thread reports the failure.
        connection.close();
      }
    }
  }

  /** Disconnects, even if the response is incomplete. Idempotent. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      Connection.close(socket);
      // Unblocks the receiving thread, which then finds the socket closed.
      room.release(UNBOUNDED);
      closing.accept(this);
    }
  }
}
