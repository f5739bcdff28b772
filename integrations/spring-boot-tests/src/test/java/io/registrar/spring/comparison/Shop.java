package io.registrar.spring.comparison;

import static java.util.Objects.requireNonNull;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.EnumMap;
import java.util.Map;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;

/** The application under test. Its filters do what the headers of each request ask for. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(
    excludeName = { // it has no database
      "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
      "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration"
    })
@Import({ShopController.class, ShopSecurity.class})
class Shop {
  @Bean
  FilterRegistrationBean<Filter> firstFilter() {
    return registered(Dimension.FIRST, Dimension.OUTER, Ordered.HIGHEST_PRECEDENCE);
  }

  @Bean
  FilterRegistrationBean<Filter> proxyFilter() {
    Map<ProxyFilter, Filter> filters = new EnumMap<>(ProxyFilter.class);
    Dimension.TRUST.values().forEach(kind -> filters.put(kind, kind.create()));
    return registered(
        (request, response, chain) ->
            requireNonNull(filters.get(Dimension.TRUST.of((HttpServletRequest) request)))
                .doFilter(request, response, chain),
        Ordered.HIGHEST_PRECEDENCE + 10);
  }

  @Bean
  FilterRegistrationBean<Filter> filterAfterSecurity() {
    return registered(Dimension.LATE, Dimension.INNER, 0);
  }

  private static FilterRegistrationBean<Filter> registered(
      Dimension<BodyFilter> body, Dimension<AnswerFilter> answer, int order) {
    return registered(
        (request, response, chain) -> {
          var http = (HttpServletRequest) request;
          answer.of(http).around(body.of(http).apply(http), (HttpServletResponse) response, chain);
        },
        order);
  }

  private static FilterRegistrationBean<Filter> registered(Filter filter, int order) {
    var registration = new FilterRegistrationBean<>(filter);
    registration.setOrder(order);
    return registration;
  }
}
