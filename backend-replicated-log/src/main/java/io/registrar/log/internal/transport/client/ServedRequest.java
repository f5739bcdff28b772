package io.registrar.log.internal.transport.client;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.port.ClientHandler;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.port.RequestRefusedException;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.RejectReason;
import io.registrar.log.paxos.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client request in progress. One thread writes the response while another watches the client's
 * keepalives.
 */
final class ServedRequest implements ClientHandler.Answer {
  private static final Logger LOG = LoggerFactory.getLogger(ServedRequest.class);
  private static final long WRITE_TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();

  private final Connection connection;
  private final Runnable leave;
  private final ReentrantLock writing = new ReentrantLock();
  private volatile long writingSince;
  private volatile long wrote = System.nanoTime();
  private volatile boolean writeTimedOut;
  private @Nullable Thread handlerThread;
  private boolean gone;

  /**
   * @param leave closes the connection shortly after the last packet
   */
  ServedRequest(Connection connection, Runnable leave) {
    this.connection = connection;
    this.leave = leave;
  }

  /** Runs the handler and sends the final status to the client. */
  void run(ClientHandler requests, ClientRequest request) {
    Packet end;
    try {
      begin();
      requests.handle(request, this);
      end = new Packet(Packet.Kind.END, Bytes.EMPTY);
    } catch (RequestRefusedException e) {
      end = Packet.text(Packet.Kind.DENIED, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      end = Packet.text(Packet.Kind.FAILED, Causes.message(e));
    } catch (InterruptedException e) {
      // The flag is not restored: the pool would clear it, and no caller checks it.
      end = Packet.text(Packet.Kind.FAILED, "the member is shutting down");
    } catch (RuntimeException e) {
      LOG.error("A client's request failed: {}", request, e);
      end = Packet.text(Packet.Kind.FAILED, "the member failed: see its log");
    }
    finish(end);
  }

  private synchronized void begin() throws InterruptedException {
    if (gone) {
      throw new InterruptedException("the client has disconnected");
    }
    handlerThread = Thread.currentThread();
  }

  private void finish(Packet end) {
    boolean connected;
    synchronized (this) {
      handlerThread = null;
      connected = !gone;
      // Clear a late interrupt so that it does not hit the thread's next task.
      Thread.interrupted();
    }
    if (connected) {
      try {
        write(end);
      } catch (IOException e) {
        LOG.debug("a client disconnected before the end of its response: {}", e.toString());
      }
    }
    leave.run();
  }

  @Override
  public void send(Bytes part) throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("the client has disconnected");
    }
    write(new Packet(Packet.Kind.PART, part));
  }

  private void write(Packet packet) throws IOException {
    writing.lock();
    try {
      writingSince = System.nanoTime();
      connection.write(packet);
      wrote = System.nanoTime();
    } catch (IOException e) {
      throw writeTimedOut
          ? new IOException("the client has read nothing for 30 s", e)
          : new IOException("the client has disconnected", e);
    } finally {
      writingSince = 0;
      writing.unlock();
    }
  }

  /** Sends a keepalive if idle, and disconnects a client that has stopped reading. */
  void beat() {
    long now = System.nanoTime();
    long since = writingSince;
    if (since != 0 && now - since > WRITE_TIMEOUT_NANOS) {
      writeTimedOut = true;
      connection.close();
    } else if (now - wrote > ClientHandler.PULSE.toNanos() && writing.tryLock()) {
      try {
        if (connection.canWriteWithoutBlocking(Packet.pulse())) {
          connection.write(Packet.pulse());
        }
        wrote = now;
      } catch (IOException e) {
        connection.close();
      } finally {
        writing.unlock();
      }
    }
  }

  /**
   * Reads keepalives until they stop, then interrupts the handler.
   *
   * @throws ConnectionRejectedException the client sent another kind of packet
   * @throws IOException the client disconnected or timed out
   */
  void readKeepalives() throws IOException, ConnectionRejectedException {
    try {
      connection.setReadTimeout((int) ClientHandler.SILENCE.toMillis());
      while (true) {
        Packet packet = connection.read(0);
        if (packet.kind() != Packet.Kind.PULSE) {
          throw new ConnectionRejectedException(
              RejectReason.MALFORMED, "a packet of kind " + packet.kind() + " after a request");
        }
      }
    } finally {
      leave();
    }
  }

  private synchronized void leave() {
    gone = true;
    if (handlerThread != null) {
      handlerThread.interrupt();
    }
  }
}
