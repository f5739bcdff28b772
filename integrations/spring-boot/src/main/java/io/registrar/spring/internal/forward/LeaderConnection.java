package io.registrar.spring.internal.forward;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParserFactory;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** One HTTP/1.1 connection to a leader. It never repeats, redirects or decodes anything. */
final class LeaderConnection implements AutoCloseable {
  /** Short, because a paused leader accepts connections, and its successor should be found soon. */
  private static final int ASK_MILLIS = 1_500;

  private static final Http1Config AS_THE_SERVER_ALLOWS =
      Http1Config.custom().setMaxHeaderCount(1_000).setMaxLineLength(1 << 16).build();

  private final URI leader;
  private final String serverName;
  private final Predicate<LeaderConnection> keep;
  private final WatchedSocket socket = new WatchedSocket();
  private final DefaultBHttpClientConnection http =
      new DefaultBHttpClientConnection(
          AS_THE_SERVER_ALLOWS,
          ISO_8859_1.newDecoder(),
          ISO_8859_1.newEncoder(),
          null,
          null,
          null,
          new DefaultHttpResponseParserFactory(AS_THE_SERVER_ALLOWS));
  private boolean reusable;
  private volatile boolean sending;

  /**
   * @param serverName the name whose certificate the leader must show; empty for its address
   * @param keep is called on close, and returns true if it has pooled the connection for reuse
   */
  LeaderConnection(URI leader, String serverName, LeaderTls tls, Predicate<LeaderConnection> keep)
      throws IOException {
    this.leader = leader;
    this.serverName = serverName;
    this.keep = keep;
    try {
      socket.setTcpNoDelay(true);
      socket.setKeepAlive(true);
      socket.setSoTimeout(ASK_MILLIS);
      connect(socket, leader);
      if (isSecure(leader)) {
        String name = serverName.isEmpty() ? leader.getHost() : serverName;
        var secured =
            (SSLSocket) tls.sockets(serverName).createSocket(socket, name, portOf(leader), true);
        http.bind(checked(secured), socket);
      } else {
        http.bind(socket);
      }
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  static void connect(Socket socket, URI leader) throws IOException {
    socket.connect(new InetSocketAddress(leader.getHost(), portOf(leader)), ASK_MILLIS);
  }

  private static boolean isSecure(URI leader) {
    return "https".equals(leader.getScheme());
  }

  private static int portOf(URI leader) {
    return leader.getPort() >= 0 ? leader.getPort() : isSecure(leader) ? 443 : 80;
  }

  private SSLSocket checked(SSLSocket socket) throws IOException {
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    if (!serverName.isEmpty()) { // the JDK would not send a name without a dot
      parameters.setServerNames(List.of(new SNIHostName(serverName)));
    }
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  URI leader() {
    return leader;
  }

  boolean goesTo(URI address, String name) {
    return leader.equals(address) && serverName.equals(name);
  }

  /** How long the leader has neither read nor answered. Thread-safe. */
  Duration silence() {
    return socket.silence();
  }

  /**
   * Whether a request is being sent. A slow upload fits into the kernel's buffers, so {@link
   * #silence} alone would not reveal a hung leader. Thread-safe.
   */
  boolean isSending() {
    return sending;
  }

  /** Makes the exchange fail. Thread-safe. */
  void giveUp(String why) {
    socket.giveUp(why);
  }

  /** Whether the other side wants a request; see {@link LeadQuestion}. */
  boolean ask(String contextPath) throws IOException, HttpException {
    var question = new BasicClassicHttpRequest("OPTIONS", null, null, contextPath + "/");
    question.addHeader(LeadQuestion.HEADER, LeadQuestion.ASK);
    ClassicHttpResponse answer = exchange(question, Timeout.ofMilliseconds(ASK_MILLIS));
    EntityUtils.consume(answer.getEntity());
    finished(answer);
    Header said = answer.getFirstHeader(LeadQuestion.HEADER);
    return said != null && said.getValue().equals(LeadQuestion.SEND);
  }

  /**
   * Sends the request, and returns the answer with its body still to be read. The {@link
   * SilenceMonitor} bounds the wait.
   */
  ClassicHttpResponse exchange(ClassicHttpRequest request) throws IOException, HttpException {
    return exchange(request, Timeout.DISABLED);
  }

  private ClassicHttpResponse exchange(ClassicHttpRequest request, Timeout silence)
      throws IOException, HttpException {
    reusable = false;
    if (!request.containsHeader("Host")) {
      request.addHeader("Host", serverName.isEmpty() ? leader.getRawAuthority() : serverName);
    }
    http.setSocketTimeout(silence);
    sending = true;
    try {
      http.sendRequestHeader(request);
      http.sendRequestEntity(request);
      http.flush();
    } catch (IOException e) { // the leader may have refused without reading all of the body
      if (!http.isOpen()) {
        throw e;
      }
      ClassicHttpResponse early = receive(request);
      early.addHeader("Connection", "close");
      return early;
    }
    return receive(request);
  }

  private ClassicHttpResponse receive(ClassicHttpRequest request)
      throws IOException, HttpException {
    sending = false;
    ClassicHttpResponse answer;
    do {
      answer = http.receiveResponseHeader();
      if (answer == null) {
        throw new IOException(leader + " closed the connection without an answer");
      }
    } while (answer.getCode() < 200);
    if (MessageSupport.canResponseHaveBody(request.getMethod(), answer)) {
      http.receiveResponseEntity(answer);
    }
    return answer;
  }

  /** Notes that the answer has been read whole. */
  void finished(ClassicHttpResponse answer) {
    reusable = DefaultConnectionReuseStrategy.INSTANCE.keepAlive(null, answer, null);
  }

  boolean isReusable() {
    return reusable;
  }

  void abort() {
    reusable = false;
    socket.giveUp("the connection was broken off"); // first, or closing TLS could block
    http.close(CloseMode.IMMEDIATE);
  }

  @Override
  public void close() {
    if (!keep.test(this)) {
      abort();
    }
  }
}
