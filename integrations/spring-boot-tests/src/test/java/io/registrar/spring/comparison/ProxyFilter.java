package io.registrar.spring.comparison;

import io.registrar.spring.comparison.Dimension.Source;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.apache.catalina.filters.RemoteIpFilter;

/** Filters that believe a proxy by its address, in an application without a strategy for that. */
enum ProxyFilter {
  NONE,
  TOMCATS,
  OWN;

  Filter create() {
    return switch (this) {
      case NONE -> (request, response, chain) -> chain.doFilter(request, response);
      case TOMCATS -> {
        var filter = new RemoteIpFilter();
        filter.setInternalProxies(Setup.TRUSTED_PROXIES);
        filter.setHostHeader("X-Forwarded-Host");
        filter.setPortHeader("X-Forwarded-Port");
        yield filter;
      }
      case OWN ->
          (request, response, chain) ->
              chain.doFilter(believed((HttpServletRequest) request), response);
    };
  }

  private static HttpServletRequest believed(HttpServletRequest request) {
    String host = request.getHeader("X-Forwarded-Host");
    if (host == null || !request.getRemoteAddr().equals(Source.TRUSTED.address)) {
      return request;
    }
    return new HttpServletRequestWrapper(request) {
      @Override
      public String getServerName() {
        return host;
      }
    };
  }
}
