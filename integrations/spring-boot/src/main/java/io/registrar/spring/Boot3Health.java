package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** The health indicator for Boot 3, which has these types in another package. */
@ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
@ConditionalOnMissingClass("org.springframework.boot.health.contributor.HealthIndicator")
@ConditionalOnExpression(
    "${management.health.registrar.enabled:${management.health.defaults.enabled:true}}")
final class Boot3Health {
  @Bean
  HealthIndicator registrarHealthIndicator(LeaderElector elector, ApplicationContext context) {
    ForwardingState forwarding = ForwardingState.of(context);
    return () -> {
      HealthReport now = HealthReport.of(elector, forwarding);
      return Health.status(now.status()).withDetails(now.details()).build();
    };
  }
}
