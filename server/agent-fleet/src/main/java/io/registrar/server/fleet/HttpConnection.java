package io.registrar.server.fleet;

import io.registrar.internal.MasterUrls;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/**
 * A persistent connection to a master, with the minimal HTTP/1.1 that an agent needs. The JDK's
 * client costs several times the processor time of the master that it talks to, and here both share
 * one machine.
 *
 * <p>Used by one thread at a time, but closed by any. After an exception it is unusable.
 */
final class HttpConnection implements AutoCloseable {
  private static final int MAX_LINE_BYTES = 8_192;
  private static final int MAX_BODY_BYTES = 1 << 20;

  private final Socket socket;
  private final InputStream in;
  private final String host;
  private final String prefix;
  private volatile boolean reusable = true;

  private HttpConnection(Socket socket, URI master) throws IOException {
    this.socket = socket;
    this.host = master.getAuthority();
    this.prefix = MasterUrls.at(master, "").getRawPath();
    this.in = new BufferedInputStream(socket.getInputStream());
  }

  /**
   * @param tls used for https addresses
   * @param timeout the read timeout for responses
   */
  static HttpConnection to(URI master, SSLContext tls, Duration connect, Duration timeout)
      throws IOException {
    boolean secured = master.getScheme().equals("https");
    URI dialed = MasterUrls.dialed(master);
    int port = dialed.getPort() < 0 ? (secured ? 443 : 80) : dialed.getPort();
    Socket socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(dialed.getHost(), port), (int) connect.toMillis());
      socket.setTcpNoDelay(true);
      socket.setSoTimeout((int) timeout.toMillis());
      return new HttpConnection(
          secured ? secured(socket, tls, dialed.getHost(), port) : socket, master);
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private static Socket secured(Socket plain, SSLContext tls, String host, int port)
      throws IOException {
    SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, host, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS"); // the certificate must be for this host
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  /**
   * Sends a request and waits for its answer.
   *
   * @param authorization the header of that name, if there is one
   */
  AgentClient.Answer.Status exchange(
      String method, String path, Optional<String> authorization, byte[] body) throws IOException {
    reusable = false; // until the response has been read
    byte[] head =
        (method
                + " "
                + prefix
                + path
                + " HTTP/1.1\r\nHost: "
                + host
                + "\r\n"
                + authorization.map(header -> "Authorization: " + header + "\r\n").orElse("")
                + "X-Registrar-Principal: agent-fleet\r\nContent-Type: application/json\r\n"
                + "Content-Length: "
                + body.length
                + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);
    byte[] request = new byte[head.length + body.length];
    System.arraycopy(head, 0, request, 0, head.length);
    System.arraycopy(body, 0, request, head.length, body.length);
    socket.getOutputStream().write(request);
    int code = status(line());
    int length = -1;
    boolean kept = true;
    for (String header = line(); !header.isEmpty(); header = line()) {
      String lower = header.toLowerCase(Locale.ROOT);
      if (lower.startsWith("content-length:")) {
        length = Integer.parseInt(lower.substring("content-length:".length()).strip());
      } else if (lower.startsWith("connection:") && lower.contains("close")) {
        kept = false;
      }
    }
    if (length < 0 || length > MAX_BODY_BYTES) {
      throw new IOException("the response length is unknown or too large: " + length);
    }
    byte[] answer = in.readNBytes(length);
    if (answer.length < length) {
      throw new EOFException("the response is truncated");
    }
    reusable = kept;
    return new AgentClient.Answer.Status(code, new String(answer, StandardCharsets.UTF_8));
  }

  /** Whether the connection can carry another request. */
  boolean isReusable() {
    return reusable;
  }

  @Override
  public void close() throws IOException {
    reusable = false;
    socket.close();
  }

  private static int status(String line) throws IOException {
    String[] parts = line.split(" ", 3);
    if (parts.length < 2 || !parts[0].startsWith("HTTP/1.") || !parts[1].matches("[1-5][0-9]{2}")) {
      throw new IOException("not an HTTP response: '" + line + "'");
    }
    return Integer.parseInt(parts[1]);
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int octet = in.read(); octet != '\n'; octet = in.read()) {
      if (octet < 0 || line.length() >= MAX_LINE_BYTES) {
        throw new EOFException("the connection closed within the response headers");
      }
      if (octet != '\r') {
        line.append((char) octet);
      }
    }
    return line.toString();
  }
}
