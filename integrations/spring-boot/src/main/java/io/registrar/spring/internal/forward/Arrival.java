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

  /** For a reading request that a filter has made a writing one. Nothing has kept a body. */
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
