package io.registrar.spring.comparison;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.registrar.spring.comparison.Dimension.Framing;
import io.registrar.spring.comparison.Dimension.Protocol;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;

/** One request by HTTP/1.0 or 1.1. An ordinary client would correct what is odd about it. */
final class Http1Exchange {
  private static final int CHUNK = 5_000;

  private Http1Exchange() {}

  static Reply send(Message message, Socket socket) throws Exception {
    byte[] request = bytesOf(message);
    Thread writer = new Thread(() -> write(request, socket), "request-writer");
    writer.start();
    try (var connection = new DefaultBHttpClientConnection(Http1Config.DEFAULT)) {
      connection.bind(socket);
      ClassicHttpResponse response;
      do {
        response = connection.receiveResponseHeader();
      } while (response.getCode() < 200);
      byte[] body = {};
      if (response.getCode() != 204) {
        connection.receiveResponseEntity(response);
        body = response.getEntity().getContent().readAllBytes();
      }
      return Reply.of(response.getCode(), List.of(response.getHeaders()), body);
    } catch (IOException e) {
      return Reply.brokenOff(e);
    } finally {
      socket.close();
      writer.join();
    }
  }

  private static void write(byte[] request, Socket socket) {
    try {
      socket.getOutputStream().write(request);
    } catch (IOException ignored) {
      // A server may answer and close before it has read all.
    }
  }

  private static byte[] bytesOf(Message message) {
    var text = new StringBuilder(message.method() + " " + message.target());
    text.append(message.protocol() == Protocol.HTTP_1_1 ? " HTTP/1.1\r\n" : " HTTP/1.0\r\n");
    if (message.protocol() != Protocol.HTTP_1_0_WITHOUT_HOST) {
      text.append("Host: " + message.host() + "\r\n");
    }
    message.allHeaders().forEach(line -> text.append(line).append("\r\n"));
    String body = new String(message.body().array(), ISO_8859_1);
    if (message.isChunked()) {
      text.append("Transfer-Encoding: chunked\r\n\r\n");
      for (int from = 0; from < body.length(); from += CHUNK) {
        String chunk = body.substring(from, Math.min(from + CHUNK, body.length()));
        text.append(Integer.toHexString(chunk.length()) + "\r\n" + chunk + "\r\n");
      }
      text.append(message.framing() == Framing.CHUNKS ? "0\r\n\r\n" : "0\r\nChecksum: 1\r\n\r\n");
    } else {
      text.append("\r\n").append(body);
    }
    return text.toString().getBytes(ISO_8859_1);
  }
}
