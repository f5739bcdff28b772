package io.registrar.spring.internal.forward;

import io.registrar.spring.internal.Problem;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Handles write requests before the application's filters. On a standby, it buffers the body that
 * they read. On a leader, it only makes a shutdown wait until the request has passed them.
 */
final class ArrivalFilter extends OncePerRequestFilter {
  /** The request's {@link Arrival}. */
  static final String ARRIVAL = Arrival.class.getName();

  /** This attribute is set while the {@link WriteGate} expects the request. */
  static final String INVITED = ARRIVAL + ".invited";

  private static final Logger LOG = LoggerFactory.getLogger(ArrivalFilter.class);

  private final WriteGate gate;
  private final ExemptPaths exempt;
  private final BodyBudget budget;
  private final Set<MediaType> formats;

  ArrivalFilter(WriteGate gate, ExemptPaths exempt, BodyBudget budget, Set<MediaType> formats) {
    this.gate = gate;
    this.exempt = exempt;
    this.budget = budget;
    this.formats = formats;
  }

  @Override
  protected boolean shouldNotFilterErrorDispatch() {
    return false;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (request.getDispatcherType() == DispatcherType.ERROR) {
      chain.doFilter(forErrorPage(request), response);
    } else if (exempt.cover(request) || LeadQuestion.wasForwarded(request)) {
      chain.doFilter(request, response);
    } else if (gate.invite()) {
      passInvited(request, response, chain);
    } else {
      passKeeping(Arrival.of(request, response, budget, formats), chain);
    }
  }

  private static HttpServletRequest forErrorPage(HttpServletRequest request) {
    return request.getAttribute(ARRIVAL) instanceof Arrival one && one.request().wasParsedHere()
        ? one.request().again(request)
        : request;
  }

  private void passInvited(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    request.setAttribute(INVITED, true);
    try {
      chain.doFilter(request, response);
    } finally {
      if (request.getAttribute(INVITED) != null) { // a filter has answered it
        request.removeAttribute(INVITED);
        gate.expectOneLess();
      }
    }
  }

  private static void passKeeping(Arrival arrival, FilterChain chain)
      throws ServletException, IOException {
    arrival.original().setAttribute(ARRIVAL, arrival);
    try {
      chain.doFilter(arrival.request(), arrival.response());
    } catch (ServletException | RuntimeException e) {
      Optional<Problem> loss = arrival.body().loss();
      if (loss.isEmpty() || !arrival.request().wasParsedHere()) {
        throw e;
      }
      LOG.debug("a filter asked for a field of a body that could not be kept", e);
      loss.get().send(arrival.response());
    } finally {
      arrival.request().stayHere();
    }
  }
}
