package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.registrar.spring.comparison.Dimension.Framing;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http2.hpack.HPackDecoder;
import org.apache.hc.core5.http2.hpack.HPackEncoder;
import org.apache.hc.core5.util.ByteArrayBuffer;

/** One request by HTTP/2 without TLS or upgrade, which the JDK's client cannot send. */
final class Http2Exchange {
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RESET = 3;
  private static final int SETTINGS = 4;
  private static final int GO_AWAY = 7;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1;
  private static final int ACKNOWLEDGED = 1;
  private static final int END_HEADERS = 4;
  private static final int FRAME = 16_384;

  private final DataInputStream in;
  private final OutputStream out;
  private final HPackEncoder encoder = new HPackEncoder(4096, ISO_8859_1);
  private final HPackDecoder decoder = new HPackDecoder(4096, ISO_8859_1);
  private final List<Header> headers = new ArrayList<>();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();

  /**
   * The flow-control windows of the connection and the stream. Neither server begins with smaller
   * ones, and every answer fits into them.
   */
  private final int[] windows = {65_535, 65_535};

  private int status;

  private boolean answered;

  Http2Exchange(Socket socket) throws IOException {
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    out = socket.getOutputStream();
  }

  Reply send(Message message) throws HttpException {
    try {
      out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(ISO_8859_1));
      write(SETTINGS, 0, 0, new byte[0]);
      writeRequest(message);
      while (!answered) {
        read();
      }
      return Reply.of(status, headers, body.toByteArray());
    } catch (IOException e) {
      return Reply.brokenOff(e);
    }
  }

  private void writeRequest(Message message) throws IOException, HttpException {
    List<String> lines =
        new ArrayList<>(
            List.of(
                ":method: " + message.method(),
                ":scheme: http",
                ":authority: " + message.host(),
                ":path: " + message.target()));
    lines.addAll(message.allHeaders());
    ByteBuffer rest = message.body().duplicate();
    boolean trailer = message.framing() == Framing.CHUNKS_WITH_TRAILER;
    write(
        HEADERS,
        END_HEADERS | (rest.hasRemaining() || trailer ? 0 : END_STREAM),
        1,
        encoded(lines));
    while (rest.hasRemaining() && !answered) {
      int room = Math.min(FRAME, Math.min(windows[0], windows[1]));
      if (room == 0) {
        read();
        continue;
      }
      byte[] piece = new byte[Math.min(room, rest.remaining())];
      rest.get(piece);
      windows[0] -= piece.length;
      windows[1] -= piece.length;
      write(DATA, rest.hasRemaining() || trailer ? 0 : END_STREAM, 1, piece);
    }
    if (trailer && !answered) {
      write(HEADERS, END_HEADERS | END_STREAM, 1, encoded(List.of("Checksum: 1")));
    }
  }

  private byte[] encoded(List<String> lines) throws IOException {
    var block = new ByteArrayBuffer(1024);
    for (String line : lines) {
      String[] parts = line.split(": ", 2);
      encoder.encodeHeader(block, parts[0].toLowerCase(Locale.ROOT), parts[1], false);
    }
    return block.toByteArray();
  }

  private void write(int type, int flags, int stream, byte[] payload) {
    var frame = ByteBuffer.allocate(9 + payload.length);
    frame.putInt(payload.length << 8 | type).put((byte) flags).putInt(stream).put(payload);
    try {
      out.write(frame.array());
    } catch (IOException ignored) {
      // A server may answer and close before it has read all.
    }
  }

  private void read() throws IOException, HttpException {
    int lengthAndType = in.readInt();
    int flags = in.readUnsignedByte();
    int stream = in.readInt();
    ByteBuffer payload = ByteBuffer.wrap(in.readNBytes(lengthAndType >>> 8));
    int type = lengthAndType & 0xff;
    switch (type) {
      case DATA -> body.writeBytes(payload.array());
      case HEADERS -> take(decoder.decodeHeaders(payload));
      case RESET -> throw new IOException("the stream was reset with code " + payload.getInt());
      case GO_AWAY ->
          throw new IOException(
              "the server closes with code "
                  + payload.getInt(4)
                  + ": "
                  + new String(payload.array(), 8, payload.limit() - 8, ISO_8859_1));
      case WINDOW_UPDATE -> windows[stream] += payload.getInt();
      case SETTINGS -> settle(flags, payload);
      default -> {}
    }
    answered = (type == DATA || type == HEADERS) && (flags & END_STREAM) != 0;
  }

  private void settle(int flags, ByteBuffer settings) {
    while (settings.hasRemaining()) {
      boolean isWindow = settings.getShort() == 4;
      int value = settings.getInt();
      windows[1] += isWindow ? value - 65_535 : 0;
    }
    if (flags != ACKNOWLEDGED) {
      write(SETTINGS, ACKNOWLEDGED, 0, new byte[0]);
    }
  }

  private void take(List<Header> block) {
    status = Integer.parseInt(block.get(0).getValue());
    headers.clear(); // those of a 100 Continue
    headers.addAll(block.subList(1, block.size()));
  }
}
