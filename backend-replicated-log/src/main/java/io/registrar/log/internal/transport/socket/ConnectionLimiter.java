package io.registrar.log.internal.transport.socket;

import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Tracks accepted connections from before their first byte, and limits the number and lifetime of
 * unauthenticated ones ("strangers").
 *
 * <p>Over the limit, the oldest is closed. A member needs only milliseconds for its hello, so idle
 * connections cannot lock it out. Thread-safe.
 */
public final class ConnectionLimiter {
  /** Time for a rejected peer to read the reason. */
  private static final Duration CLOSE_DELAY = Duration.ofMillis(200);

  private static final class Stranger {
    final Socket socket;
    final Object remote;
    final long since = System.nanoTime();

    /** It was refused and counted, and is about to be closed. */
    boolean dismissed;

    Stranger(Socket socket) {
      this.socket = socket;
      this.remote = String.valueOf(socket.getRemoteSocketAddress());
    }
  }

  private final int maxStrangers;
  private final long helloNanos;
  private final NetworkMeter meter;
  private final ScheduledExecutorService timer;
  private final Map<Socket, Stranger> strangers = new LinkedHashMap<>();
  private final Set<Socket> admitted = new HashSet<>();
  private boolean closed;

  public ConnectionLimiter(
      NetworkLimits limits,
      NetworkTiming timing,
      NetworkMeter meter,
      ScheduledExecutorService timer) {
    this.maxStrangers = limits.strangers();
    this.helloNanos = timing.hello().toNanos();
    this.meter = meter;
    this.timer = timer;
  }

  /** Registers a newly accepted connection. */
  public void accepted(Socket socket) {
    Stranger oldest = null;
    boolean late;
    synchronized (this) {
      late = closed;
      if (!late) {
        if (strangers.size() >= maxStrangers) {
          Iterator<Stranger> inOrder = strangers.values().iterator();
          oldest = inOrder.next();
          inOrder.remove();
        }
        strangers.put(socket, new Stranger(socket));
      }
    }
    if (late) {
      Connection.close(socket);
    }
    if (oldest != null) {
      end(
          oldest,
          RejectReason.TOO_MANY_STRANGERS,
          "more than " + maxStrangers + " connections have not completed the handshake");
    }
  }

  /** Marks the connection as having completed its handshake. */
  public synchronized void admit(Socket socket) {
    if (strangers.remove(socket) != null) {
      admitted.add(socket);
    }
  }

  /** Closes a connection after the peer has had time to read the reason. The caller counts it. */
  public void dismiss(Socket socket) {
    synchronized (this) {
      Stranger stranger = strangers.get(socket);
      if (admitted.remove(socket)) {
        // Until it closes, it counts against the limit on unauthenticated connections.
        stranger = new Stranger(socket);
        strangers.put(socket, stranger);
      }
      if (stranger != null) {
        stranger.dismissed = true;
      }
    }
    try {
      timer.schedule(() -> Connection.close(socket), CLOSE_DELAY.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closing) {
      Connection.close(socket);
    }
  }

  /** Removes an ended connection, and counts it as rejected if it never completed its handshake. */
  public void left(Socket socket, String why) {
    Stranger stranger;
    synchronized (this) {
      stranger = strangers.remove(socket);
      admitted.remove(socket);
    }
    if (stranger == null) {
      Connection.close(socket);
    } else {
      end(stranger, RejectReason.NO_HELLO, "no hello: " + why);
    }
  }

  /** Closes the connections whose handshake has timed out. */
  public void sweep() {
    List<Stranger> late = new ArrayList<>();
    synchronized (this) {
      long now = System.nanoTime();
      strangers
          .values()
          .removeIf(
              stranger -> {
                boolean isLate = now - stranger.since > helloNanos;
                if (isLate) {
                  late.add(stranger);
                }
                return isLate;
              });
    }
    late.forEach(stranger -> end(stranger, RejectReason.NO_HELLO, "no hello in time"));
  }

  public synchronized int strangers() {
    return strangers.size();
  }

  public synchronized int connections() {
    return strangers.size() + admitted.size();
  }

  /** Closes every connection, and those that come later. */
  public void close() {
    List<Socket> all = new ArrayList<>();
    synchronized (this) {
      closed = true;
      all.addAll(strangers.keySet());
      all.addAll(admitted);
      strangers.clear();
      admitted.clear();
    }
    all.forEach(Connection::close);
  }

  private void end(Stranger stranger, RejectReason refusal, String why) {
    if (!stranger.dismissed) {
      meter.refused(refusal, stranger.remote, why);
    }
    Connection.close(stranger.socket);
  }
}
