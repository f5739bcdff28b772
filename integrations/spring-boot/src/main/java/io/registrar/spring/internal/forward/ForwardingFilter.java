package io.registrar.spring.internal.forward;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.springframework.web.filter.OncePerRequestFilter;

/** After all other filters, serves a writing request here or hands it to the {@link Forwarder}. */
final class ForwardingFilter extends OncePerRequestFilter {
  private final WriteGate gate;
  private final ExemptPaths exempt;
  private final Forwarder forwarder;
  private final ProxyHeaders proxyHeaders;

  ForwardingFilter(
      WriteGate gate, ExemptPaths exempt, Forwarder forwarder, ProxyHeaders proxyHeaders) {
    this.gate = gate;
    this.exempt = exempt;
    this.forwarder = forwarder;
    this.proxyHeaders = proxyHeaders;
  }

  @Override
  protected boolean shouldNotFilterAsyncDispatch() {
    return false;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    var arrival = Optional.ofNullable((Arrival) request.getAttribute(ArrivalFilter.ARRIVAL));
    if (request.getDispatcherType() == DispatcherType.ASYNC) {
      Admission.resume(request, response, chain);
    } else if (exempt.cover(request)) {
      arrival.ifPresent(one -> one.request().stayHere());
      chain.doFilter(request, response);
    } else if (admits(arrival, request, response)) {
      arrival.ifPresent(one -> one.request().stayHere());
      new Admission(gate).serve(request, response, chain);
    }
  }

  /** Whether the request has entered the gate. If not, it has been answered. */
  private boolean admits(
      Optional<Arrival> arrival, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (LeadQuestion.wasForwarded(request)) { // one hop
      if (proxyHeaders.gainedTrust(request)) {
        gate.expectOneLess();
        ProxyHeaders.TRUSTED_TOO_MUCH.send(response);
      } else if (gate.enterInvited()) {
        return true;
      } else {
        Forwarder.NO_LEADER.send(response);
      }
      return false;
    }
    boolean invited = request.getAttribute(ArrivalFilter.INVITED) != null;
    request.removeAttribute(ArrivalFilter.INVITED);
    if (arrival.isEmpty() && (invited ? gate.enterInvited() : gate.enter())) {
      return true;
    }
    Optional<Arrival> whole = arrival.or(() -> Arrival.late(request, response));
    if (whole.isEmpty()) {
      Forwarder.NO_LEADER.send(response);
      return false;
    }
    // Even a new leader forwards a form that was parsed here, so that its server parses it too.
    BooleanSupplier entersHere = () -> !whole.get().request().wasParsedHere() && gate.enter();
    return forwarder.forwardUnless(
        entersHere, new ForwardedRequest(whole.get(), request, proxyHeaders), response);
  }
}
