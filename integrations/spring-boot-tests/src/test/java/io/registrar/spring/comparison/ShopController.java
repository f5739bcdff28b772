package io.registrar.spring.comparison;

import io.registrar.spring.comparison.Dimension.Reading;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.springframework.security.web.csrf.CsrfToken;
import org.springframework.web.bind.annotation.CrossOrigin;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Notes all that it sees of a request, and answers as the request asks. */
@RestController
@CrossOrigin(ShopSecurity.PARTNER)
final class ShopController {
  private final Queue<Map<String, String>> calls = new ConcurrentLinkedQueue<>();

  @GetMapping("/token")
  String token(CsrfToken token) {
    return token.getToken();
  }

  @RequestMapping({"/open/echo/**", "/basic/echo/**", "/session/echo/**"})
  void echo(HttpServletRequest request, HttpServletResponse response) throws IOException {
    Map<String, String> seen = new TreeMap<>();
    seen.put("method", request.getMethod());
    seen.put("url", request.getRequestURL().toString());
    seen.put("scheme", request.getScheme());
    seen.put("secure", String.valueOf(request.isSecure()));
    seen.put("server", request.getServerName() + ":" + request.getServerPort());
    seen.put("context path", request.getContextPath());
    seen.put("query", String.valueOf(request.getQueryString()));
    seen.put("principal", String.valueOf(request.getRemoteUser()));
    seen.put("remote address", request.getRemoteAddr());
    seen.put("encoding", String.valueOf(request.getCharacterEncoding()));
    seen.put("cookies", cookies(request));
    for (String name : Collections.list(request.getHeaderNames())) {
      seen.put(
          "header " + name.toLowerCase(Locale.ROOT),
          String.join("\n", Collections.list(request.getHeaders(name))));
    }
    Reading reading = Dimension.READING.of(request);
    if (reading != Reading.PARAMETERS_FIRST) {
      seen.put("body", tried(() -> body(request, reading)));
    }
    seen.put("parameters", tried(() -> parameters(request)));
    seen.put("parts", tried(() -> parts(request)));
    seen.computeIfAbsent("body", last -> tried(() -> body(request, reading)));
    calls.add(seen);
    Dimension.ANSWER.of(request).write(request, response);
  }

  /** What each call for the request with that number has seen. */
  List<Map<String, String>> takeCalls(int number) {
    var taken =
        calls.stream()
            .filter(seen -> String.valueOf(number).equals(seen.get("header " + Message.NUMBER)))
            .toList();
    calls.removeAll(taken);
    return taken;
  }

  /** The calls that began or ended only after their client had its answer. */
  List<Map<String, String>> lateCalls() {
    return List.copyOf(calls);
  }

  private static String body(HttpServletRequest request, Reading reading) throws IOException {
    if (reading != Reading.CHARACTERS_FIRST) {
      return Bytes.abridged(request.getInputStream().readAllBytes());
    }
    var text = new StringWriter();
    request.getReader().transferTo(text);
    return Bytes.abridged(text.toString());
  }

  private static String cookies(HttpServletRequest request) {
    return Stream.ofNullable(request.getCookies())
        .flatMap(Arrays::stream)
        .map(cookie -> cookie.getName() + "=" + cookie.getValue())
        .toList()
        .toString();
  }

  private static String parameters(HttpServletRequest request) {
    Map<String, List<String>> all = new TreeMap<>();
    request.getParameterMap().forEach((name, values) -> all.put(name, Arrays.asList(values)));
    return Bytes.abridged(all.toString());
  }

  private static String parts(HttpServletRequest request) throws IOException, ServletException {
    List<String> all = new ArrayList<>();
    if (String.valueOf(request.getContentType()).startsWith("multipart/")) {
      for (Part part : request.getParts()) {
        try (InputStream content = part.getInputStream()) {
          all.add(
              String.join(
                  " ",
                  part.getName(),
                  part.getSubmittedFileName(),
                  part.getContentType(),
                  part.getHeader("Note"),
                  Bytes.abridged(content.readAllBytes())));
        }
      }
    }
    return all.toString();
  }

  /** A failure, too, must be the same either way. */
  private static String tried(Callable<String> look) {
    try {
      return look.call();
    } catch (Exception e) {
      return e.getClass().getName();
    }
  }
}
