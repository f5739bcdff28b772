package io.registrar.spring.internal.forward;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.context.ApplicationContext;
import org.springframework.util.AntPathMatcher;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** The requests that an instance serves itself, whoever leads. */
final class ExemptPaths {
  private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS", "TRACE");
  private static final String ENDPOINTS =
      "org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints";

  private final AntPathMatcher matcher = new AntPathMatcher();
  private final SingletonSupplier<List<String>> patterns;

  ExemptPaths(List<String> given, ApplicationContext context) {
    // This is lazy, because filters are created before the endpoints and ports are known.
    patterns =
        SingletonSupplier.of(() -> Stream.concat(given.stream(), ofActuator(context)).toList());
  }

  static boolean isReading(HttpServletRequest request) {
    return READING.contains(request.getMethod());
  }

  boolean cover(HttpServletRequest request) {
    if (isReading(request)) {
      return true;
    }
    String path = request.getServletPath() + Objects.toString(request.getPathInfo(), "");
    return patterns.obtain().stream().anyMatch(pattern -> matcher.match(pattern, path));
  }

  private static Stream<String> ofActuator(ApplicationContext context) {
    String port = context.getEnvironment().getProperty("local.server.port", "");
    boolean here = context.getEnvironment().getProperty("local.management.port", port).equals(port);
    if (!here || !ClassUtils.isPresent(ENDPOINTS, context.getClassLoader())) {
      return Stream.empty();
    }
    PathMappedEndpoints endpoints =
        context.getBeanProvider(PathMappedEndpoints.class).getIfUnique();
    if (endpoints == null) {
      return Stream.empty();
    }
    String servlet = context.getEnvironment().getProperty("spring.mvc.servlet.path", "");
    return endpoints.getAllPaths().stream()
        .map(path -> StringUtils.trimTrailingCharacter(servlet, '/') + path + "/**");
  }
}
