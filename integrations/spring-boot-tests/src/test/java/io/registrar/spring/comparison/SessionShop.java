package io.registrar.spring.comparison;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.EnumSet;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.session.SessionRepository;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that changes its sessions, with {@link SessionFilters} around their filter. */
@RestController
@EnableAutoConfiguration(
    excludeName = {
      "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
      "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
      "org.springframework.boot.autoconfigure.session.SessionAutoConfiguration"
    })
class SessionShop {
  @PostMapping({"/sign-in", "/exempt"})
  void signIn(HttpServletRequest request) throws ServletException {
    request.login("ann", "secret");
    request.changeSessionId();
  }

  @PostMapping("/stay")
  void stay(HttpSession session) {
    session.setMaxInactiveInterval(86_400);
  }

  @PostMapping("/sign-out")
  void signOut(HttpSession session) {
    session.invalidate();
  }

  @Bean
  UserDetailsService users() {
    return name -> User.withUsername(name).password("{noop}secret").roles("USER").build();
  }

  @Bean
  SecurityFilterChain security(HttpSecurity http) throws Exception {
    return http.csrf(csrf -> csrf.disable()).httpBasic(Customizer.withDefaults()).build();
  }

  @Bean
  FilterRegistrationBean<Filter> outerFilter(SessionFilters filters) {
    return registered(filters::outside, Ordered.HIGHEST_PRECEDENCE);
  }

  @Bean
  FilterRegistrationBean<Filter> sessionFilter(SessionRepository<?> store) {
    return registered(new SessionRepositoryFilter<>(store), SessionRepositoryFilter.DEFAULT_ORDER);
  }

  @Bean
  FilterRegistrationBean<Filter> innerFilter(SessionFilters filters) {
    return registered(filters::inside, SessionRepositoryFilter.DEFAULT_ORDER + 1);
  }

  private static FilterRegistrationBean<Filter> registered(Filter filter, int order) {
    var registration = new FilterRegistrationBean<>(filter);
    registration.setOrder(order);
    registration.setDispatcherTypes(EnumSet.allOf(DispatcherType.class));
    return registration;
  }
}
