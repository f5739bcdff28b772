package io.registrar.spring.internal.forward;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import java.util.Set;
import org.springframework.http.MediaType;
import org.springframework.util.unit.DataSize;

/**
 * A write request that a standby has received.
 *
 * @param original the unwrapped request, which is what gets forwarded, because the leader runs the
 *     same filters again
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
   * Wraps a read request that a filter has turned into a write. Returns empty if it has a body,
   * because that was not buffered.
   */
  static Optional<Arrival> late(HttpServletRequest filtered, HttpServletResponse response) {
    HttpServletRequest original = unwrapped(filtered);
    var none = new BodyBudget(DataSize.ofBytes(0));
    boolean bare =
        ExemptPaths.isReading(original)
            && original.getContentLengthLong() <= 0
            && original.getHeader("Transfer-Encoding") == null;
    return bare ? Optional.of(of(original, response, none, Set.of())) : Optional.empty();
  }

  static HttpServletRequest unwrapped(HttpServletRequest filtered) {
    ServletRequest inner = filtered;
    while (inner instanceof ServletRequestWrapper wrapper) {
      inner = wrapper.getRequest();
    }
    return (HttpServletRequest) inner;
  }
}
