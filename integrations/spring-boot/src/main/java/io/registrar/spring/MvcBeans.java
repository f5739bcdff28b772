package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/** What controllers get: their registrar, and a status for each of our failures. */
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
final class MvcBeans {
  @Bean
  RegistrarArgument registrarArgumentResolver(ObjectProvider<LeaderElector> elector) {
    return new RegistrarArgument(elector);
  }

  @Bean
  FailureStatuses registrarExceptionResolver() {
    return new FailureStatuses();
  }
}
