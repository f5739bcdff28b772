package io.registrar.benchmark.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Passes connections on to a port on loopback, and holds all bytes for half a round trip in each
 * direction. Bytes do not wait for the delay of those before them, so bandwidth does not suffer.
 */
final class Relay implements AutoCloseable {
  private static final int CHUNK_BYTES = 64 * 1024;
  private static final int MOST_CHUNKS = 4_096;

  private final ServerSocket listener;
  private final int target;
  private final long oneWayNanos;

  /** Has no bytes if it is the end of the stream. */
  private static final class Chunk {
    final byte[] bytes;
    final long due;

    Chunk(byte[] bytes, long due) {
      this.bytes = bytes;
      this.due = due;
    }
  }

  private Relay(int target, Duration roundTrip) throws IOException {
    this.listener = new ServerSocket(0, 0, InetAddress.getByName(Loopback.HOST));
    this.target = target;
    this.oneWayNanos = roundTrip.toNanos() / 2;
  }

  static Relay to(int target, Duration roundTrip) throws IOException {
    Relay relay = new Relay(target, roundTrip);
    start("relay-accept", relay::acceptAll);
    return relay;
  }

  int port() {
    return listener.getLocalPort();
  }

  private void acceptAll() throws IOException {
    while (!listener.isClosed()) {
      Socket near = listener.accept();
      start("relay-connection", () -> connect(near));
    }
  }

  /** The end of either direction ends the connection, once the bytes before it have arrived. */
  private void connect(Socket near) throws IOException, InterruptedException {
    try (near;
        Socket far = new Socket()) {
      far.connect(new InetSocketAddress(Loopback.HOST, target));
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      start("relay-connection", () -> pass(far, near));
      pass(near, far);
    }
  }

  private void pass(Socket from, Socket to) throws IOException, InterruptedException {
    BlockingQueue<Chunk> underWay = new ArrayBlockingQueue<>(MOST_CHUNKS);
    Thread reader = start("relay-reader", () -> read(from, underWay));
    try (from;
        to) {
      for (Chunk next = underWay.take(); next.bytes.length > 0; next = underWay.take()) {
        while (next.due - System.nanoTime() > 0) {
          LockSupport.parkNanos(next.due - System.nanoTime());
        }
        to.getOutputStream().write(next.bytes);
      }
    } finally {
      reader.interrupt();
    }
  }

  private void read(Socket from, BlockingQueue<Chunk> underWay)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[CHUNK_BYTES];
    try {
      for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
        underWay.put(new Chunk(Arrays.copyOf(buffer, count), System.nanoTime() + oneWayNanos));
      }
    } finally {
      underWay.put(new Chunk(new byte[0], 0));
    }
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  private static Thread start(String name, Task task) {
    Runnable logged =
        () -> {
          try {
            task.run();
          } catch (IOException | InterruptedException e) { // usual while members start and stop
            System.err.println(name + " has ended: " + e);
          }
        };
    Thread thread = new Thread(logged, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Accepts no more connections. */
  @Override
  public void close() throws IOException {
    listener.close();
  }
}
