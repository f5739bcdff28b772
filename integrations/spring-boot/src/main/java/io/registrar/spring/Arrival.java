package io.registrar.spring;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.MediaType;
import org.springframework.util.unit.DataSize;

/**
 * A writing request that came to a standby.
 *
 * @param original as the server made it, because the leader's filters will do to it again what
 *     these have done
 */
record Arrival(
    HttpServletRequest original, KeptBody body, StandbyRequest request, StandbyResponse response) {
  static Arrival of(
      HttpServletRequest original,
      HttpServletResponse response,
      BodyBudget budget,
      Set<MediaType> formats) {
    KeptBody body = new KeptBody(original, budget);
    return new Arrival(
        original, body, new StandbyRequest(original, body, formats), new StandbyResponse(response));
  }

  /**
   * For a request that was not expected to be forwarded, as when a filter has changed its method.
   * Empty if it may have a body, since nothing has kept that.
   */
  static Optional<Arrival> late(HttpServletRequest filtered, HttpServletResponse response) {
    HttpServletRequest original = unwrapped(filtered);
    var none = new BodyBudget(DataSize.ofBytes(0));
    return original.getContentLengthLong() > 0 || isOfUnknownLength(original)
        ? Optional.empty()
        : Optional.of(of(original, response, none, Set.of()));
  }

  static HttpServletRequest unwrapped(HttpServletRequest filtered) {
    ServletRequest inner = filtered;
    while (inner instanceof ServletRequestWrapper wrapper) {
      inner = wrapper.getRequest();
    }
    return (HttpServletRequest) inner;
  }

  /** From HTTP/2 on, no header announces a body. */
  static boolean isOfUnknownLength(HttpServletRequest request) {
    return request.getContentLengthLong() < 0
        && (!request.getProtocol().startsWith("HTTP/1")
            || request.getHeader("Transfer-Encoding") != null);
  }
}
