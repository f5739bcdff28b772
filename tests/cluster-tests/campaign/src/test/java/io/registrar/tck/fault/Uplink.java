package io.registrar.tck.fault;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;

/**
 * The bandwidth with which one machine sends, shared by all its connections. Each of them has one
 * chunk of its proxy waiting at most, so they take turns, and a small message passes the backlog of
 * another connection. It is in the proxy's package, whose {@link Wire} is not public. Thread-safe.
 */
public final class Uplink {
  /** Loopback's buffers grow to megabytes, which would hide a thin link from its sender. */
  public static final int BUFFER_BYTES = 96 << 10;

  /** A thread that wakes this much too late wastes none of the bandwidth. */
  private static final long BURST_NANOS = 10_000_000;

  private int limits;
  private long bitsPerSecond;
  private long freeAt = System.nanoTime();

  /** Starts a proxy for connections from the machine of this uplink to that of another. */
  public TcpProxy proxyTo(Uplink other, InetSocketAddress server) throws IOException {
    return TcpProxy.over(
        new Wire() {
          @Override
          public void attach(Socket socket) throws IOException {
            socket.setReceiveBufferSize(BUFFER_BYTES);
          }

          @Override
          public void carry(Direction direction, int bytes) throws InterruptedException {
            Uplink sender = direction == Direction.TO_SERVER ? Uplink.this : other;
            TimeUnit.NANOSECONDS.sleep(sender.reserve(bytes, System.nanoTime()));
          }
        },
        server);
  }

  /** Limits may overlap. The latest holds until all are lifted. */
  public synchronized void limit(long bits) {
    limits++;
    bitsPerSecond = bits;
  }

  public synchronized void lift() {
    limits--;
  }

  /** Returns the nanoseconds until these bytes have left, after all that came before them. */
  synchronized long reserve(int bytes, long now) {
    if (limits == 0) {
      return 0;
    }
    long start = freeAt - (now - BURST_NANOS) > 0 ? freeAt : now - BURST_NANOS;
    freeAt = start + TimeUnit.SECONDS.toNanos(8L * bytes) / bitsPerSecond;
    return Math.max(0, freeAt - now);
  }
}
