package io.registrar.spring.internal.forward;

import io.registrar.leader.LeaderElector;
import io.registrar.spring.internal.OwnApplication;
import io.registrar.spring.internal.RegistrarProperties;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.MultipartConfigElement;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;
import org.springframework.http.MediaType;

/**
 * The servlet filters of forwarding. They are apart from {@link ForwardingBeans}, which an
 * application without the servlet API must be able to load when it stops.
 */
final class FilterBeans {
  /** Boot's default. Its constant is in a module that an application need not have. */
  private static final int SECURITY_ORDER = -100;

  /** Registers a filter ahead of all that are merely {@code Ordered}, whatever their order. */
  static final class First extends FilterRegistrationBean<Filter> implements PriorityOrdered {
    First(Filter filter, int place) {
      super(filter);
      setOrder(Ordered.HIGHEST_PRECEDENCE + place);
      setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ERROR);
    }
  }

  /** Runs before the security filters, because a standby's preflight request has no credentials. */
  @Bean
  FilterRegistrationBean<Filter> registrarLeadQuestionFilter(WriteGate gate) {
    return new First(new LeadQuestion(gate), 0);
  }

  @Bean
  FilterRegistrationBean<Filter> registrarArrivalFilter(
      ApplicationContext context, WriteGate gate, RegistrarProperties given) {
    Set<MediaType> formats =
        context.getBeanNamesForType(MultipartConfigElement.class).length > 0
            ? Set.of(MediaType.APPLICATION_FORM_URLENCODED, MediaType.MULTIPART_FORM_DATA)
            : Set.of(MediaType.APPLICATION_FORM_URLENCODED);
    var exempt = new ExemptPaths(given.forward().exempt(), context);
    var budget =
        new BodyBudget(
            Objects.requireNonNullElseGet(given.forward().maxKept(), BodyBudget::defaultLimit));
    return new First(new ArrivalFilter(gate, exempt, budget, formats), 1);
  }

  /** Covers includes too, because Tomcat includes the error page of a committed response. */
  @Bean
  FilterRegistrationBean<Filter> registrarDetachedSessionFilter() {
    Filter filter =
        (request, response, chain) ->
            chain.doFilter(DetachedSession.keepDetached(request), response);
    var registration = new First(filter, 2);
    registration.setDispatcherTypes(EnumSet.complementOf(EnumSet.of(DispatcherType.REQUEST)));
    return registration;
  }

  @Bean
  FilterRegistrationBean<Filter> registrarTrustFilter(Environment settings) {
    int security = settings.getProperty("spring.security.filter.order", int.class, SECURITY_ORDER);
    var registration =
        new FilterRegistrationBean<Filter>(new TrustFilter(new ProxyHeaders(settings)));
    registration.setOrder(Math.max(security, Ordered.HIGHEST_PRECEDENCE + 1) - 1);
    registration.setDispatcherTypes(DispatcherType.REQUEST);
    return registration;
  }

  /** After security, wherever the application has put that. */
  @Bean
  FilterRegistrationBean<Filter> registrarForwardingFilter(
      ApplicationContext context,
      WriteGate gate,
      LeaderConnections connections,
      FailedForwards failed,
      RegistrarProperties given) {
    Environment settings = context.getEnvironment();
    RegistrarProperties.Forward forward = given.forward();
    int mostWaiting =
        Objects.requireNonNullElse(forward.maxWaiting(), WaitingWrites.defaultLimit(settings));
    var forwarder =
        new Forwarder(
            new LeaderAddress(context.getBeanProvider(LeaderElector.class)),
            connections,
            new WaitingWrites(mostWaiting),
            forward.hold(),
            failed,
            OwnApplication.of(given, settings));
    var exempt = new ExemptPaths(forward.exempt(), context);
    var registration =
        new FilterRegistrationBean<Filter>(
            new ForwardingFilter(gate, exempt, forwarder, new ProxyHeaders(settings)));
    registration.setOrder(Ordered.LOWEST_PRECEDENCE);
    registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
    return registration;
  }
}
