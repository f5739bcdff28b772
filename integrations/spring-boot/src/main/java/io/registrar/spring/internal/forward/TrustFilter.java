package io.registrar.spring.internal.forward;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Keeps the leader's security filters from acting on a proxy's header that the standby ignored.
 * They may answer a request themselves, so the {@link ForwardingFilter} would be too late.
 */
final class TrustFilter extends OncePerRequestFilter {
  private final ProxyHeaders proxyHeaders;

  TrustFilter(ProxyHeaders proxyHeaders) {
    this.proxyHeaders = proxyHeaders;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (request.getAttribute(ArrivalFilter.ARRIVAL) != null) {
      ProxyHeaders.noteBeforeSecurity(request);
    }
    if (LeadQuestion.wasForwarded(request) && proxyHeaders.gainedTrustBeforeSecurity(request)) {
      ProxyHeaders.TRUSTED_TOO_MUCH.send(response);
    } else {
      chain.doFilter(request, response);
    }
  }
}
