package io.registrar.log.internal.transport.client;

import io.registrar.internal.base.message.Causes;
import io.registrar.log.internal.port.ClientHandler;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionLimiter;
import io.registrar.log.internal.transport.socket.ConnectionRejectedException;
import io.registrar.log.internal.transport.socket.NetworkMeter;
import io.registrar.log.internal.transport.socket.Packet;
import io.registrar.log.internal.transport.socket.RejectReason;
import java.io.IOException;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Accepts client requests, one per connection, and serves each on a thread from a bounded pool.
 * With TLS, any certificate from the CA is accepted. Thread-safe.
 */
public final class ClientHandshake {
  private static final long IDLE_SECONDS = 10;

  private final ClientHandler requests;
  private final ConnectionLimiter limiter;
  private final NetworkMeter meter;
  private final ExecutorService threads;
  private final Set<ServedRequest> served = ConcurrentHashMap.newKeySet();

  public ClientHandshake(
      ClientHandler requests,
      ConnectionLimiter limiter,
      NetworkMeter meter,
      int maxRequests,
      ThreadFactory factory) {
    this.requests = requests;
    this.limiter = limiter;
    this.meter = meter;
    this.threads =
        new ThreadPoolExecutor(
            0, maxRequests, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
  }

  /**
   * Dispatches a request, and monitors the client's keepalives on this thread.
   *
   * @throws ConnectionRejectedException the request is malformed, or too many are in progress
   * @throws IOException the client disconnected or timed out
   */
  public void answer(Socket accepted, Connection connection, Packet first)
      throws IOException, ConnectionRejectedException {
    ClientRequest request;
    try {
      request = ClientRequestCodec.read(first.content().toArray());
    } catch (IOException e) {
      throw new ConnectionRejectedException(
          RejectReason.MALFORMED, "a client's request: " + Causes.message(e));
    }
    ServedRequest answer = new ServedRequest(connection, () -> limiter.dismiss(accepted));
    try {
      threads.execute(() -> answer.run(requests, request));
    } catch (RejectedExecutionException e) {
      throw new ConnectionRejectedException(
          RejectReason.TOO_MANY_REQUESTS,
          "too many requests at a time: try again, or another member");
    }
    limiter.admit(accepted);
    served.add(answer);
    try {
      answer.readKeepalives();
    } catch (ConnectionRejectedException e) {
      meter.refused(e.refusal(), connection.remote(), String.valueOf(e.getMessage()));
      throw new IOException("the client sent an unexpected packet", e);
    } finally {
      served.remove(answer);
    }
  }

  /** Sends keepalives to waiting clients and disconnects those that have stopped reading. */
  public void beat() {
    served.forEach(ServedRequest::beat);
  }

  /** Interrupts the handler threads and waits for them. */
  public void close(long seconds) throws InterruptedException {
    threads.shutdownNow();
    threads.awaitTermination(seconds, TimeUnit.SECONDS);
  }
}
