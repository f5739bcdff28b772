package io.registrar.spring.internal.forward;

import io.registrar.spring.internal.Problem;
import io.registrar.spring.internal.WebAddress;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpMessage;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Prevents clients from spoofing proxy headers through a standby, whose address the leader may
 * trust. If Tomcat decides which proxies to trust, the standby strips the headers that Tomcat
 * ignored. To cover other mechanisms, it sends the {@link Origin} that it resolved, and the leader
 * refuses the request if it has honoured a header that the standby ignored. Forging that origin can
 * only get a request refused. A second origin follows it: the one that the security filters saw.
 */
final class ProxyHeaders {
  static final Problem TRUSTED_TOO_MUCH =
      Problem.unchanged(
          421,
          "The leader believed a proxy's header because it came through a standby, which did not"
              + " believe it. Send the request without that header, or to the leader.");

  private static final String BEFORE_SECURITY = Origin.class.getName();
  private static final String BELIEVED = "Registrar-Origin";
  private static final String SOURCES = "X-Forwarded-For";
  private static final String ANY_CLIENT = "*";

  // Attributes from RemoteIpValve and RemoteIpFilter
  private static final String JUDGED = "org.apache.catalina.AccessLog.RemoteAddr";
  private static final String TRUSTED = "org.apache.tomcat.request.forwarded";

  private final boolean servesTls;
  private final String tomcatSources;
  private final List<String> tomcatOthers;

  ProxyHeaders(Environment settings) {
    servesTls = WebAddress.isTls(settings);
    tomcatSources = tomcatName(settings, "remote-ip").orElse(SOURCES);
    tomcatOthers =
        Stream.of("protocol", "host", "port")
            .flatMap(header -> tomcatName(settings, header).stream())
            .toList();
  }

  private static Optional<String> tomcatName(Environment settings, String header) {
    return Optional.ofNullable(settings.getProperty("server.tomcat.remoteip." + header + "-header"))
        .filter(StringUtils::hasText);
  }

  /** Not {@code isSecure}, which is also true behind a proxy that has ended TLS. */
  boolean cameOverTls(HttpServletRequest request) {
    return servesTls || request.getAttribute("jakarta.servlet.request.cipher_suite") != null;
  }

  /** On the standby, strips untrusted proxy headers, and adds the client's address and origin. */
  void adjust(HttpMessage toSend, HttpServletRequest original, HttpServletRequest filtered) {
    Origin believed = Origin.of(filtered);
    List<String> names =
        Arrays.stream(toSend.getHeaders()).map(Header::getName).filter(this::isOfProxy).toList();
    if (filtered.getAttribute(JUDGED) != null && filtered.getAttribute(TRUSTED) == null) {
      boolean filtersBelieve = !believed.equals(Origin.of(original));
      for (String name : names) {
        // Spring's ForwardedHeaderFilter trusts every client, and hides the headers it applied.
        if (!isOfSources(name) && !(filtersBelieve && filtered.getHeader(name) == null)) {
          toSend.removeHeaders(name);
        }
      }
    }
    append(toSend, SOURCES, original.getRemoteAddr());
    if (!tomcatSources.equalsIgnoreCase(SOURCES)) {
      append(toSend, tomcatSources, original.getRemoteAddr());
    }
    toSend.removeHeaders(BELIEVED);
    if (!names.isEmpty()) {
      String told = told(believed, original);
      if (original.getAttribute(BEFORE_SECURITY) instanceof Origin earlier) {
        told += "," + told(earlier, original);
      }
      toSend.addHeader(BELIEVED, told);
    }
  }

  /** A filter that counts hops sees one more on the leader, and resolves a different client. */
  private static String told(Origin believed, HttpServletRequest original) {
    boolean counted = !believed.client().equals(original.getRemoteAddr());
    return String.join(",", (counted ? believed.withClient(ANY_CLIENT) : believed).words());
  }

  /** On the standby, notes the origin that the security filters are about to see. */
  static void noteBeforeSecurity(HttpServletRequest request) {
    request.setAttribute(BEFORE_SECURITY, Origin.of(request));
  }

  /** On the leader, returns whether it has honoured a proxy header that the standby ignored. */
  boolean gainedTrust(HttpServletRequest filtered) {
    return differsFromTheFirst(1, filtered);
  }

  /**
   * As {@link #gainedTrust}, before the security filters. A later filter may change the origin
   * again, so this is false if the standby has told only its last one.
   */
  boolean gainedTrustBeforeSecurity(HttpServletRequest request) {
    return differsFromTheFirst(2, request);
  }

  /**
   * Whether a property is neither plain, nor as in any of so many origins that the standby told.
   */
  private boolean differsFromTheFirst(int origins, HttpServletRequest filtered) {
    HttpServletRequest original = Arrival.unwrapped(filtered);
    String told = original.getHeader(BELIEVED);
    if (told == null) {
      return false;
    }
    List<String> there = List.of(told.split(",", -1));
    List<String> here = Origin.of(filtered).words();
    List<String> plain = Origin.plain(original, cameOverTls(original) ? "https" : "http").words();
    return IntStream.range(0, Math.min(here.size(), there.size() - (origins - 1) * here.size()))
        .filter(at -> !here.get(at).equals(plain.get(at)))
        .anyMatch(
            at ->
                IntStream.range(0, origins)
                    .mapToObj(origin -> there.get(origin * here.size() + at))
                    .noneMatch(word -> word.equals(ANY_CLIENT) || word.equals(here.get(at))));
  }

  private boolean isOfProxy(String name) {
    return name.equalsIgnoreCase("Forwarded")
        || StringUtils.startsWithIgnoreCase(name, "X-Forwarded-")
        || isOfSources(name)
        || tomcatOthers.stream().anyMatch(name::equalsIgnoreCase);
  }

  private boolean isOfSources(String name) {
    return name.equalsIgnoreCase(SOURCES) || name.equalsIgnoreCase(tomcatSources);
  }

  /** Appends the client's real address, so that the leader ignores forged entries before it. */
  private static void append(HttpMessage toSend, String name, String client) {
    Stream<String> earlier = Arrays.stream(toSend.getHeaders(name)).map(Header::getValue);
    String all = Stream.concat(earlier, Stream.of(client)).collect(Collectors.joining(", "));
    toSend.removeHeaders(name);
    toSend.addHeader(name, all);
  }
}
