package io.registrar.spring.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spring.comparison.Dimension.Framing;
import io.registrar.spring.comparison.Dimension.Host;
import io.registrar.spring.comparison.Dimension.Protocol;
import io.registrar.spring.comparison.Dimension.Source;
import java.util.ArrayList;
import java.util.List;

/** A session's cookie and its CSRF token, got as a browser gets them. */
record BrowserSession(String cookie, String token) {
  static BrowserSession ofGuest(Setup setup, int port) throws Exception {
    Reply page = send(port, "GET", setup.contextPath + "/token", List.of(), new byte[0]);
    return new BrowserSession(cookieOf(page), page.text());
  }

  static BrowserSession ofUser(Setup setup, int port) throws Exception {
    BrowserSession guest = ofGuest(setup, port);
    List<String> headers = new ArrayList<>(Body.FORM.headers());
    headers.add(guest.header());
    byte[] form = Body.FORM.bytes(Login.LOGIN_FORM.fields(guest));
    String cookie = cookieOf(send(port, "POST", setup.contextPath + "/login", headers, form));
    Reply page =
        send(port, "GET", setup.contextPath + "/token", List.of("Cookie: " + cookie), new byte[0]);
    return new BrowserSession(cookie, page.text());
  }

  String header() {
    return "Cookie: " + cookie;
  }

  private static Reply send(
      int port, String method, String target, List<String> headers, byte[] body) throws Exception {
    return new Message(
            Source.TRUSTED,
            Protocol.HTTP_1_1,
            method,
            Host.NAME.text,
            target,
            headers,
            Framing.LENGTH,
            body)
        .sendTo(port);
  }

  private static String cookieOf(Reply reply) {
    assertThat(reply.header("set-cookie")).as("the cookie of %s", reply).startsWith("SESSION=");
    return reply.header("set-cookie").replaceFirst(";.*", "");
  }
}
