package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/** One direction of a TCP connection. It loses nothing, and holds only so many bytes. */
final class Pipe {
  private static final byte[] END = {};

  final Waiter reader;
  final Waiter writer;

  private final Run run;
  private final Link link;
  private final int capacity;
  private final Deque<byte[]> unsent = new ArrayDeque<>();
  private final Deque<byte[]> arrived = new ArrayDeque<>();
  private int held;
  private int offset;
  private boolean sending;
  private boolean ended;
  private boolean abandoned;

  /** Whether the writer has been told that nobody reads. */
  private boolean reset;

  Pipe(World world, Link link) {
    this.run = world.run;
    this.link = link;
    this.capacity = world.socketBytes;
    this.reader = new Waiter(run);
    this.writer = new Waiter(run);
  }

  void write(byte[] bytes, int from, int length) throws IOException {
    for (int done = 0; done < length; ) {
      if (held == capacity) {
        run.count("full socket");
      }
      writer.await(() -> held < capacity || ended || reset, 0);
      if (ended || reset) {
        throw new SocketException(ended ? "Socket closed" : "Broken pipe");
      }
      int part = Math.min(length - done, capacity - held);
      send(Arrays.copyOfRange(bytes, from + done, from + done + part));
      done += part;
    }
  }

  int read(byte[] into, int from, int most, int timeoutMillis) throws IOException {
    reader.await(() -> !arrived.isEmpty() || abandoned, timeoutMillis);
    if (abandoned) {
      throw new SocketException("Socket closed");
    } else if (arrived.element() == END) {
      return -1;
    }
    byte[] packet = arrived.element();
    int length = Math.min(most, packet.length - offset);
    System.arraycopy(packet, offset, into, from, length);
    offset = (offset + length) % packet.length;
    if (offset == 0) {
      arrived.remove();
    }
    held -= length;
    writer.wake();
    return length;
  }

  /** The writer has closed its end. */
  void end() {
    if (!ended) {
      ended = true;
      send(END);
      writer.wake();
    }
  }

  /** The reader has closed its end. */
  void abandon() {
    abandoned = true;
    reader.wake();
    if (held > 0 && !sending) {
      transmit();
    }
  }

  private void send(byte[] packet) {
    held += packet.length;
    unsent.add(packet);
    if (!sending) {
      transmit();
    }
  }

  private void transmit() {
    sending = true;
    if (link.isCut()) {
      run.after(Run.SECOND / 2, this::transmit);
    } else {
      run.after(link.delay(), this::arrive);
    }
  }

  private void arrive() {
    sending = false;
    reset = abandoned;
    arrived.addAll(unsent);
    unsent.clear();
    (reset ? writer : reader).wake();
  }
}
