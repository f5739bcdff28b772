package io.registrar.server.fleet;

import io.registrar.internal.tools.login.MasterUrls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;

/**
 * A persistent connection to a master. The JDK's client costs several times the processor time of
 * the master that it talks to, and here both share one machine.
 *
 * <p>Used by one thread at a time, but closed by any. After an exception it is unusable.
 */
final class HttpConnection implements AutoCloseable {
  private static final int MAX_BODY_BYTES = 1 << 20;
  private static final HttpRequestExecutor EXECUTOR = new HttpRequestExecutor();
  private static final Http1Config LIMITS =
      Http1Config.custom().setMaxLineLength(8_192).setMaxHeaderCount(100).build();

  private final Socket socket;
  private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(LIMITS);
  private final String host;
  private final String prefix;
  private volatile boolean reusable = true;

  private HttpConnection(Socket socket, URI master) throws IOException {
    this.socket = socket;
    this.host = master.getAuthority();
    this.prefix = MasterUrls.at(master, "").getRawPath();
    http.bind(socket);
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
    var request = new BasicClassicHttpRequest(method, (HttpHost) null, prefix + path);
    request.addHeader("Host", host);
    authorization.ifPresent(header -> request.addHeader("Authorization", header));
    request.addHeader("X-Registrar-Principal", "agent-fleet");
    request.addHeader("Content-Type", "application/json");
    request.addHeader("Content-Length", body.length);
    request.setEntity(new ByteArrayEntity(body, null));
    try {
      var context = HttpCoreContext.create();
      ClassicHttpResponse response = EXECUTOR.execute(request, http, context);
      HttpEntity entity = response.getEntity();
      byte[] answer = entity == null ? new byte[0] : entity.getContent().readNBytes(MAX_BODY_BYTES);
      reusable =
          answer.length < MAX_BODY_BYTES && EXECUTOR.keepAlive(request, response, http, context);
      return new AgentClient.Answer.Status(
          response.getCode(), new String(answer, StandardCharsets.UTF_8));
    } catch (HttpException e) {
      throw new IOException("not an HTTP response: " + e.getMessage(), e);
    }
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
}
