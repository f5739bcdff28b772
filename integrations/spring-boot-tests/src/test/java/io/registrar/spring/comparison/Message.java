package io.registrar.spring.comparison;

import static io.registrar.spring.comparison.Dimension.ANSWER;
import static io.registrar.spring.comparison.Dimension.BODY;
import static io.registrar.spring.comparison.Dimension.FIRST;
import static io.registrar.spring.comparison.Dimension.FRAMING;
import static io.registrar.spring.comparison.Dimension.HEADERS;
import static io.registrar.spring.comparison.Dimension.HOST;
import static io.registrar.spring.comparison.Dimension.INNER;
import static io.registrar.spring.comparison.Dimension.LATE;
import static io.registrar.spring.comparison.Dimension.LOGIN;
import static io.registrar.spring.comparison.Dimension.METHOD;
import static io.registrar.spring.comparison.Dimension.ORIGIN;
import static io.registrar.spring.comparison.Dimension.OUTER;
import static io.registrar.spring.comparison.Dimension.PROTOCOL;
import static io.registrar.spring.comparison.Dimension.PROXY;
import static io.registrar.spring.comparison.Dimension.READING;
import static io.registrar.spring.comparison.Dimension.SETUP;
import static io.registrar.spring.comparison.Dimension.SOURCE;
import static io.registrar.spring.comparison.Dimension.TARGET;
import static io.registrar.spring.comparison.Dimension.TRUST;

import io.registrar.spring.comparison.Dimension.Framing;
import io.registrar.spring.comparison.Dimension.Protocol;
import io.registrar.spring.comparison.Dimension.Source;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A request as it goes on the wire. The host is only named; all goes to the loopback address. */
record Message(
    Source source,
    Protocol protocol,
    String method,
    String host,
    String target,
    List<String> headers,
    Framing framing,
    ByteBuffer body) {
  static final String NUMBER = "sample-number";

  Message(
      Source source,
      Protocol protocol,
      String method,
      String host,
      String target,
      List<String> headers,
      Framing framing,
      byte[] body) {
    this(source, protocol, method, host, target, headers, framing, ByteBuffer.wrap(body));
  }

  static Message of(Sample sample, int number, BrowserSession session) {
    Login login = sample.get(LOGIN);
    String host = sample.get(HOST).text;
    List<String> headers = new ArrayList<>(sample.get(BODY).headers());
    headers.add(NUMBER + ": " + number);
    headers.addAll(login.headers(session));
    sample.get(PROXY).lines.lines().forEach(headers::add);
    sample.get(HEADERS).lines.lines().forEach(headers::add);
    headers.addAll(
        switch (sample.get(ORIGIN)) {
          case NONE -> List.<String>of();
          case SAME_SITE -> List.of("Origin: http://" + host);
          case PARTNER -> List.of("Origin: " + ShopSecurity.PARTNER);
          case STRANGER -> List.of("Origin: https://stranger.example");
        });
    for (Dimension<?> chosen : List.of(TRUST, FIRST, LATE, OUTER, INNER, READING, ANSWER)) {
      if (!chosen.plain().equals(sample.get(chosen))) {
        headers.add(chosen.header() + ": " + sample.get(chosen));
      }
    }
    String below = login == Login.LOGIN_FORM ? "" : sample.get(TARGET).text;
    return new Message(
        sample.get(SOURCE),
        sample.get(PROTOCOL),
        sample.get(METHOD).name(),
        host,
        sample.get(SETUP).contextPath + login.path + below,
        headers,
        sample.get(FRAMING),
        sample.get(BODY).bytes(login.fields(session)));
  }

  boolean isChunked() {
    return framing == Framing.CHUNKS || framing == Framing.CHUNKS_WITH_TRAILER;
  }

  /** With those that announce the body in every protocol. */
  List<String> allHeaders() {
    List<String> all = new ArrayList<>(headers);
    if (!isChunked() && (body.hasRemaining() || method.equals("POST"))) {
      all.add("Content-Length: " + body.remaining());
    }
    if (framing == Framing.LENGTH_WITH_EXPECT && body.hasRemaining()) {
      all.add("Expect: 100-continue");
    }
    return all;
  }

  Reply sendTo(int port) throws Exception {
    try (var socket =
        new Socket(
            InetAddress.getByName("127.0.0.1"), port, InetAddress.getByName(source.address), 0)) {
      socket.setSoTimeout(30_000);
      socket.setTcpNoDelay(true);
      return protocol == Protocol.HTTP_2
          ? new Http2Exchange(socket).send(this)
          : Http1Exchange.send(this, socket);
    }
  }

  @Override
  public String toString() {
    return "%s http://%s%s by %s from %s, %s, body %s"
        .formatted(
            method,
            host,
            target,
            protocol,
            source.address,
            allHeaders(),
            Bytes.abridged(body.array()));
  }
}
