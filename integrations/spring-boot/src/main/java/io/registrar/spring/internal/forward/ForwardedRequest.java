package io.registrar.spring.internal.forward;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.spring.internal.Problem;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client's request on its way to the leader. */
final class ForwardedRequest {
  /** The hop-by-hop and framing headers, which are not copied in either direction. */
  static final Set<String> OF_ONE_CONNECTION =
      Set.of(
          "connection",
          "keep-alive",
          "te",
          "trailer",
          "transfer-encoding",
          "upgrade",
          "http2-settings",
          "expect",
          "content-length");

  private static final Logger LOG = LoggerFactory.getLogger(ForwardedRequest.class);
  private static final Problem CERTIFICATE =
      Problem.unchanged(
          421, "A login by certificate cannot be passed on. Send the request to the leader.");
  private static final Problem PLAIN =
      Problem.unchanged(
          502, "The request came over TLS, but the leader's registrar.address is not https.");
  private static final Problem READ_UNSEEN =
      Problem.unchanged(
          421,
          "Something has read the body past the filters, so that it cannot be passed on."
              + " Send the request to the leader.");

  private final Arrival arrival;
  private final HttpServletRequest original;
  private final HttpServletRequest filtered;
  private final ProxyHeaders proxyHeaders;

  ForwardedRequest(Arrival arrival, HttpServletRequest filtered, ProxyHeaders proxyHeaders) {
    this.arrival = arrival;
    this.original = arrival.original();
    this.filtered = filtered;
    this.proxyHeaders = proxyHeaders;
  }

  String contextPath() {
    return original.getServletContext().getContextPath();
  }

  /** The name by which the client has asked for the server, as the leader will see it. */
  String host() {
    String authority =
        Objects.requireNonNullElse(original.getHeader("Host"), original.getServerName());
    return authority.replaceFirst(":[0-9]*$", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the error to answer with if the request cannot be forwarded unchanged. */
  Optional<Problem> refusal(URI leader) {
    if (filtered.getAttribute("jakarta.servlet.request.X509Certificate") != null) {
      return Optional.of(CERTIFICATE);
    } else if (proxyHeaders.cameOverTls(original) && !"https".equals(leader.getScheme())) {
      return Optional.of(PLAIN);
    }
    return arrival.body().loss();
  }

  /**
   * @return whether the leader has answered
   */
  boolean relay(LeaderConnection connection, HttpServletResponse response) throws IOException {
    if (arrival.body().wasReadUnseen()) {
      READ_UNSEEN.send(response);
      return false;
    }
    ClassicHttpResponse answer;
    try {
      ClassicHttpRequest request = toSend(connection);
      DetachedSession.detachFrom(filtered); // the leader may serve it even if no answer comes
      answer = connection.exchange(request);
    } catch (IOException | HttpException e) {
      LOG.warn("the leader has not answered {}: {}", this, e.toString());
      Problem.UNKNOWN_OUTCOME.send(response);
      return false;
    }
    HttpServletResponse direct = arrival.response().bypass();
    try {
      new ForwardedAnswer(answer).copyTo(direct);
      connection.finished(answer);
    } catch (IOException e) {
      if (direct.isCommitted()) {
        throw e; // the server breaks the connection, so that half an answer does not pass for all
      }
      LOG.warn("the leader's answer to {} broke off: {}", this, e.toString());
      direct.reset();
      Problem.UNKNOWN_OUTCOME.send(direct);
    }
    direct.flushBuffer();
    return true;
  }

  private ClassicHttpRequest toSend(LeaderConnection connection) throws IOException {
    String query = original.getQueryString();
    String target = original.getRequestURI() + (query == null ? "" : "?" + query);
    String bytes = new String(target.getBytes(UTF_8), ISO_8859_1); // Jetty allows unescaped ones
    var request = new BasicClassicHttpRequest(original.getMethod(), null, null, bytes);
    Set<String> done = new HashSet<>(OF_ONE_CONNECTION);
    for (String name : Collections.list(original.getHeaderNames())) {
      if (done.add(name.toLowerCase(Locale.ROOT))) {
        Collections.list(original.getHeaders(name))
            .forEach(value -> request.addHeader(name, value));
      }
    }
    if (!request.containsHeader("Host")) { // HTTP/2 has it elsewhere, and HTTP/1.0 need not have it
      request.addHeader("Host", Origin.of(original).authority());
    }
    proxyHeaders.adjust(request, original, filtered);
    request.removeHeaders(LeadQuestion.HEADER);
    request.addHeader(LeadQuestion.HEADER, LeadQuestion.FORWARDED);
    new ForwardedBody(arrival).attachTo(request, connection::abort);
    return request;
  }

  @Override
  public String toString() {
    return original.getMethod() + " " + original.getRequestURI();
  }
}
