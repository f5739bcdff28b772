package io.registrar.spring.internal.forward;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The properties of a request that proxy headers can override. */
record Origin(String scheme, boolean secure, String host, int port, String prefix, String client) {
  static Origin of(HttpServletRequest request) {
    return new Origin(
        request.getScheme(),
        request.isSecure(),
        request.getServerName(),
        request.getServerPort(),
        request.getContextPath(),
        request.getRemoteAddr());
  }

  /** What the request would say if it had no header of a proxy. */
  static Origin plain(HttpServletRequest original, String scheme) {
    String authority = Objects.toString(original.getHeader("Host"), "");
    String host = authority.replaceFirst(":\\d{0,5}$", "");
    String port = authority.substring(Math.min(host.length() + 1, authority.length()));
    return new Origin(
        scheme,
        scheme.equals("https"),
        host,
        port.isEmpty() ? defaultPort(scheme) : Integer.parseInt(port),
        original.getContextPath(),
        original.getRemoteAddr());
  }

  Origin withClient(String other) {
    return new Origin(scheme, secure, host, port, prefix, other);
  }

  /** The value of a {@code Host} header. */
  String authority() {
    String name = host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    return port == defaultPort(scheme) ? name : name + ":" + port;
  }

  /** Returns the normalized, URL-encoded components. Other releases read this format. */
  List<String> words() {
    return Stream.of(scheme, secure, host, port, prefix, client)
        .map(value -> String.valueOf(value).toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", ""))
        .map(word -> URLEncoder.encode(word, UTF_8))
        .toList();
  }

  private static int defaultPort(String scheme) {
    return scheme.equalsIgnoreCase("https") ? 443 : 80;
  }
}
