package io.registrar.spring;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A client's request on its way to the leader, and the answer on its way back. */
final class ForwardedRequest {
  private static final Logger LOG = LoggerFactory.getLogger(ForwardedRequest.class);
  private static final List<String> OF_ONE_CONNECTION =
      List.of(
          "Connection",
          "Keep-Alive",
          "Proxy-Connection",
          "Proxy-Authenticate",
          "Proxy-Authorization",
          "TE",
          "Trailer",
          "Transfer-Encoding",
          "Upgrade",
          "HTTP2-Settings",
          "Expect",
          "Content-Length");

  /** As it arrived, because the leader's filters will do to it again what these have done. */
  private final HttpServletRequest original;

  private final ForwardedBody body;

  ForwardedRequest(HttpServletRequest filtered) {
    ServletRequest inner = filtered;
    while (inner instanceof ServletRequestWrapper wrapper) {
      inner = wrapper.getRequest();
    }
    original = (HttpServletRequest) inner;
    body = new ForwardedBody(original, filtered);
  }

  String contextPath() {
    return original.getServletContext().getContextPath();
  }

  void relay(LeaderConnection connection, HttpServletResponse response) throws IOException {
    ClassicHttpResponse answer;
    try {
      answer = connection.exchange(toSend(connection));
    } catch (IOException | HttpException e) {
      LOG.warn(
          "the leader has not answered {} {}: {}",
          original.getMethod(),
          original.getRequestURI(),
          e.toString());
      Problem.UNKNOWN_OUTCOME.send(response);
      return;
    }
    copyHead(answer, response);
    try {
      HttpEntity entity = answer.getEntity();
      if (entity != null) {
        copyBody(entity, response);
      }
      connection.finished(answer);
    } catch (IOException e) {
      if (response.isCommitted()) {
        throw e; // the server breaks the connection, so that half an answer does not pass for all
      }
      LOG.warn(
          "the leader's answer to {} {} broke off: {}",
          original.getMethod(),
          original.getRequestURI(),
          e.toString());
      response.reset();
      Problem.UNKNOWN_OUTCOME.send(response);
    }
  }

  private ClassicHttpRequest toSend(LeaderConnection connection) throws IOException {
    String query = original.getQueryString();
    String target = original.getRequestURI() + (query == null ? "" : "?" + query);
    var request = new BasicClassicHttpRequest(original.getMethod(), null, null, target);
    Set<String> dropped =
        ofOneConnection(Collections.list(original.getHeaders("Connection")).stream());
    dropped.add("X-Forwarded-For");
    for (String name : Collections.list(original.getHeaderNames())) {
      if (dropped.add(name)) {
        Collections.list(original.getHeaders(name))
            .forEach(value -> request.addHeader(name, value));
      }
    }
    // A leader that trusts this instance as a proxy must not believe what the client wrote there.
    List<String> sources = Collections.list(original.getHeaders("X-Forwarded-For"));
    sources.add(original.getRemoteAddr());
    request.addHeader("X-Forwarded-For", String.join(", ", sources));
    request.addHeader(LeadQuestion.HEADER, LeadQuestion.FORWARDED);
    body.attachTo(request, connection::abort);
    return request;
  }

  private static void copyHead(ClassicHttpResponse answer, HttpServletResponse response) {
    response.setStatus(answer.getCode());
    Set<String> dropped =
        ofOneConnection(Arrays.stream(answer.getHeaders("Connection")).map(Header::getValue));
    Set<String> begun = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    begun.add("Set-Cookie"); // any other header of this instance's filters would come twice
    for (Header header : answer.getHeaders()) {
      if (dropped.contains(header.getName())) {
        continue;
      }
      if (begun.add(header.getName())) {
        response.setHeader(header.getName(), header.getValue());
      } else {
        response.addHeader(header.getName(), header.getValue());
      }
    }
  }

  private static void copyBody(HttpEntity entity, HttpServletResponse response) throws IOException {
    long length = entity.getContentLength();
    if (length >= 0) {
      response.setContentLengthLong(length);
    }
    InputStream from = entity.getContent();
    OutputStream to = response.getOutputStream();
    byte[] buffer = new byte[8192];
    for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
      to.write(buffer, 0, read);
      if (length < 0) { // it may be a stream of events
        to.flush();
      }
    }
  }

  private static Set<String> ofOneConnection(Stream<String> connectionHeaders) {
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    names.addAll(OF_ONE_CONNECTION);
    connectionHeaders
        .flatMap(list -> Arrays.stream(list.split(",")))
        .map(String::strip)
        .forEach(names::add);
    return names;
  }
}
