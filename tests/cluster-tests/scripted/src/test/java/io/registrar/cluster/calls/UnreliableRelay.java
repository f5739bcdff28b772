package io.registrar.cluster.calls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.registrar.internal.base.thread.Daemons;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands before an HTTP port on loopback. It loses some replies, and delivers some requests only
 * after it has cut their sender off. Thread-safe.
 */
final class UnreliableRelay implements AutoCloseable {
  private static final int ONE_IN = 25;
  private static final int MOST_LATE_MILLIS = 300;
  private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)");

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicInteger lostReplies = new AtomicInteger();
  private final AtomicInteger lateRequests = new AtomicInteger();
  private final int target;
  private final Random random;
  private volatile boolean cut;

  UnreliableRelay(int target, long seed) throws IOException {
    this.target = target;
    random = new Random(seed);
    Daemons.start("relay", this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  int lostReplies() {
    return lostReplies.get();
  }

  /** Those that the port has answered. */
  int lateRequests() {
    return lateRequests.get();
  }

  /** Lets no request pass until {@link #heal}. */
  void cut() {
    cut = true;
  }

  void heal() {
    cut = false;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Daemons.start("relay-requests", () -> passRequests(client));
      }
    } catch (IOException closed) {
      return; // by close
    }
  }

  private void passRequests(Socket client) {
    try (client;
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      AtomicBoolean losing = new AtomicBoolean();
      AtomicBoolean late = new AtomicBoolean();
      Thread replies =
          Daemons.start("relay-replies", () -> passReplies(server, client, losing, late));
      InputStream in = new BufferedInputStream(client.getInputStream());
      for (byte[] request = read(in); !cut; request = read(in)) {
        int fate = random.nextInt(ONE_IN);
        losing.set(fate == 0);
        late.set(fate == 1);
        if (late.get()) {
          client.close();
          Thread.sleep(random.nextInt(MOST_LATE_MILLIS));
        }
        server.getOutputStream().write(request);
        if (late.get()) {
          replies.join();
        }
      }
    } catch (IOException | InterruptedException oneEndIsGone) {
      return; // and the other sees its connection end
    }
  }

  private void passReplies(Socket server, Socket client, AtomicBoolean losing, AtomicBoolean late) {
    byte[] buffer = new byte[1 << 16];
    try (client) {
      InputStream in = server.getInputStream();
      for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
        if (losing.get() || late.get()) {
          (late.get() ? lateRequests : lostReplies).incrementAndGet();
          return;
        }
        client.getOutputStream().write(buffer, 0, length);
      }
    } catch (IOException oneEndIsGone) {
      return; // and the other sees its connection end
    }
  }

  private static byte[] read(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(head.toString().getBytes(ISO_8859_1));
    Matcher length = LENGTH.matcher(head);
    request.writeBytes(in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0));
    return request.toByteArray();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
