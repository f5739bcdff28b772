package io.registrar.tck.wire;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;

/** What a gateway before a {@link WireServer} answers when it has given up on a request. */
public final class GatewayErrors {
  private GatewayErrors() {}

  /** Returns an HTTP error, which a {@link WireStorage} rightly treats as an unknown outcome. */
  public static byte[] page() {
    return "HTTP/1.1 504 Gateway Timeout\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
  }

  /** A reply that is not "done", which a {@link WireStorage} mistakes for a failed condition. */
  public static byte[] refusal() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
      out.writeObject(new WireMessage.Reply(false, -504, new TreeMap<>()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
