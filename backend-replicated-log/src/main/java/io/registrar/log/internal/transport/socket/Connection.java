package io.registrar.log.internal.transport.socket;

import io.registrar.log.paxos.Bytes;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads and writes packets on a socket: content length (4 bytes), kind (1), acknowledgement (8),
 * content. One thread reads and one at a time writes; any thread may use the counters and {@link
 * #close}.
 *
 * <p>The acknowledgement, the total received on this connection, allows writes that never block.
 * Unacknowledged data sits in the two kernels' buffers, and a write returns immediately while it is
 * sure to fit there. Each packet counts with a fixed overhead, because the kernel uses about 2 KB
 * even for a tiny one.
 */
public final class Connection {
  public static final int HEADER_BYTES = 13;

  /** The limit on unacknowledged bytes: half of what Linux allows by default. */
  private static final long MAX_UNACKNOWLEDGED = 200 << 10;

  private static final int PACKET_WEIGHT = 2_304;
  private static final int BUFFER_BYTES = 32 << 10;

  /** The most that the JDK passes to one system call. */
  private static final int WRITE_BYTES = 128 << 10;

  /** The most that is allocated for a packet before any of its content has arrived. */
  private static final int TRUSTED_BYTES = 2 << 20;

  /** Above the kernel's default limit, so that it grants its maximum. */
  private static final int SEND_BUFFER_BYTES = 1 << 20;

  private final Socket raw;
  private final DataInputStream in;
  private final OutputStream out;
  private final AckDelay delay = new AckDelay();
  private final long window;
  private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private volatile long sent;
  private volatile long confirmed;
  private volatile long received;
  private volatile long lastAckSent;
  private volatile long lastReadAt = System.nanoTime();

  private Connection(Socket raw, Socket secured) throws IOException {
    this.raw = raw;
    this.in = new DataInputStream(new BufferedInputStream(timed(secured), BUFFER_BYTES));
    this.out = secured.getOutputStream();
    this.window = Math.min(MAX_UNACKNOWLEDGED, raw.getSendBufferSize() / 2);
  }

  private InputStream timed(Socket socket) throws IOException {
    return new FilterInputStream(socket.getInputStream()) {
      @Override
      public int read(byte[] into, int at, int most) throws IOException {
        int count = super.read(into, at, most);
        lastReadAt = System.nanoTime();
        return count;
      }
    };
  }

  /**
   * Wraps a connected and secured socket.
   *
   * @param raw the underlying socket, closed directly because closing the TLS layer can block
   */
  public static Connection over(Socket raw, Socket secured) throws IOException {
    return new Connection(raw, secured);
  }

  /** An unconnected socket that ignores proxy settings. */
  public static Socket unconnected() throws SocketException {
    return prepared(new Socket(Proxy.NO_PROXY));
  }

  /** Applies the socket options and returns the socket. */
  public static Socket prepared(Socket socket) throws SocketException {
    socket.setTcpNoDelay(true);
    socket.setSendBufferSize(SEND_BUFFER_BYTES);
    return socket;
  }

  /**
   * The next packet.
   *
   * @param maxBytes the maximum content length; beyond 2 MiB, memory is allocated as bytes arrive
   * @throws ConnectionRejectedException it is longer, or of no known kind
   * @throws TlsMismatchException the other end began with TLS
   * @throws EOFException the other end has ended the connection
   * @throws IOException the connection is lost or closed
   */
  public Packet read(int maxBytes) throws IOException, ConnectionRejectedException {
    int length = in.readInt();
    if (received == 0) {
      // A TLS alert is shorter than a header, so this check cannot wait for the rest.
      TlsMismatchException.checkFirstBytes(length);
    }
    int kind = in.readUnsignedByte();
    long ack = in.readLong();
    if (length < 0 || length > maxBytes) {
      String size = "a packet of " + Integer.toUnsignedLong(length) + " bytes";
      throw new ConnectionRejectedException(
          RejectReason.OVERSIZED, received == 0 ? PortMixUp.shownBy(length).orElse(size) : size);
    }
    Packet.Kind known = Packet.Kind.of(kind);
    byte[] content = new byte[Math.min(length, TRUSTED_BYTES)];
    in.readFully(content);
    while (content.length < length) {
      int filled = content.length;
      content = Arrays.copyOf(content, (int) Math.min(length, 2L * filled));
      in.readFully(content, filled, content.length - filled);
    }
    received += weight(length);
    confirmed = Math.min(ack, sent);
    delay.acknowledged(confirmed, lastReadAt);
    return new Packet(known, Bytes.adopt(content, length));
  }

  /** Writes a packet. Blocks only if {@link #canWriteWithoutBlocking} is false. */
  public void write(Packet packet) throws IOException {
    int length = packet.content().size();
    long ack = received;
    lastAckSent = ack;
    sent += weight(length);
    delay.sent(sent, System.nanoTime());
    if (HEADER_BYTES + length > buffer.capacity() && buffer.capacity() < WRITE_BYTES) {
      buffer = ByteBuffer.allocate(WRITE_BYTES); // a split packet costs the peer a second read
    }
    buffer.clear().putInt(length).put((byte) packet.kind().code()).putLong(ack);
    for (int at = 0; at < length || buffer.position() > 0; buffer.clear()) {
      int piece = Math.min(buffer.remaining(), length - at);
      packet.content().slice(at, piece).copyTo(buffer.array(), buffer.position());
      out.write(buffer.array(), 0, buffer.position() + piece);
      at += piece;
    }
  }

  /** Whether a packet can be written now without waiting for the other end. */
  public boolean canWriteWithoutBlocking(Packet packet) {
    return unacknowledged() + weight(packet.content().size()) <= window;
  }

  /** The weight of what was written and is not known to have arrived. */
  public long unacknowledged() {
    return sent - confirmed;
  }

  public AckDelay delay() {
    return delay;
  }

  /** When bytes last arrived. On a thin link, a whole packet may take longer than any timeout. */
  public long lastReadAt() {
    return lastReadAt;
  }

  /** Whether an acknowledgement is due. Called by the reader thread; returns true once for each. */
  public boolean owesAcknowledgement() {
    boolean owes = received - lastAckSent > MAX_UNACKNOWLEDGED / 4;
    if (owes) {
      lastAckSent = received;
    }
    return owes;
  }

  /**
   * Discards input until the connection ends. Closing with unread bytes would cause a reset, and
   * the peer could not read why it was rejected.
   */
  public void drain() throws IOException {
    byte[] ignored = new byte[BUFFER_BYTES];
    int count = 0;
    while (count >= 0) {
      count = in.read(ignored);
    }
  }

  /** Sets the read timeout in milliseconds; 0 disables it. */
  public void setReadTimeout(int millis) throws SocketException {
    raw.setSoTimeout(millis);
  }

  public SocketAddress remote() {
    return raw.getRemoteSocketAddress();
  }

  /** Closes the socket, which fails any read or write in progress. Idempotent. */
  public void close() {
    close(raw);
  }

  /** Closes a socket; nothing can be done about one that cannot be closed. */
  public static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // The descriptor is released anyway (close(2)), and losing unsent data is allowed.
      return;
    }
  }

  private static long weight(int length) {
    return (long) PACKET_WEIGHT + HEADER_BYTES + length;
  }
}
