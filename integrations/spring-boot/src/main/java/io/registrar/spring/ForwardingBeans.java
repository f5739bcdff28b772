package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import java.security.GeneralSecurityException;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/** Sets up forwarding, if {@code registrar.forward.enabled} asks for it. */
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
@ConditionalOnProperty(name = "registrar.forward.enabled", havingValue = "true")
final class ForwardingBeans {
  @Bean
  WriteGate registrarWriteGate(
      ObjectProvider<LeaderElector> elector, RegistrarProperties given, Environment settings) {
    Duration drain =
        Binder.get(settings)
            .bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
            .orElseGet(() -> Duration.ofSeconds(30));
    return new WriteGate(
        () -> elector.getObject().registrar().isPresent(), drain, given.forward().linger());
  }

  @Bean
  LeaderConnections registrarLeaderConnections(
      RegistrarProperties given, ObjectProvider<SslBundles> bundles)
      throws GeneralSecurityException {
    String bundle = given.forward().sslBundle();
    // Without keys: the leader would take this instance's certificate for the client's login.
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(
        null,
        bundle.isEmpty()
            ? null
            : bundles.getObject().getBundle(bundle).getManagers().getTrustManagers(),
        null);
    return new LeaderConnections(tls.getSocketFactory(), given.forward().timeout());
  }

  /** Before security, because the question carries no login. */
  @Bean
  FilterRegistrationBean<Filter> registrarLeadQuestionFilter(WriteGate gate) {
    return registered(new LeadQuestion(gate), Ordered.HIGHEST_PRECEDENCE);
  }

  /** After security, wherever the application has put that. */
  @Bean
  FilterRegistrationBean<Filter> registrarForwardingFilter(
      ApplicationContext context,
      WriteGate gate,
      LeaderConnections connections,
      RegistrarProperties given) {
    var filter =
        new ForwardingFilter(
            context.getBeanProvider(LeaderElector.class),
            gate,
            connections,
            new ExemptPaths(given.forward().exempt(), context),
            given.forward().hold(),
            WebAddress.isTls(context.getEnvironment()));
    return registered(filter, Ordered.LOWEST_PRECEDENCE);
  }

  private static FilterRegistrationBean<Filter> registered(Filter filter, int order) {
    var registration = new FilterRegistrationBean<>(filter);
    registration.setOrder(order);
    registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
    return registration;
  }
}
