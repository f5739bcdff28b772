package io.registrar.spring.internal.forward;

import io.registrar.leader.LeaderElector;
import io.registrar.spring.internal.RegistrarProperties;
import java.time.Duration;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Configures forwarding if {@code registrar.forward.enabled} is true. */
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(name = "org.springframework.web.servlet.DispatcherServlet")
@Conditional(ForwardingBeans.Asked.class)
@Import(FilterBeans.class)
public final class ForwardingBeans {
  /** Reads the property as its binding does, which also takes {@code yes} and {@code on}. */
  static final class Asked implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return Binder.get(context.getEnvironment())
          .bind("registrar.forward.enabled", Boolean.class)
          .orElseGet(() -> false);
    }
  }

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
      RegistrarProperties given, ObjectProvider<SslBundles> bundles, Environment settings) {
    return new LeaderConnections(new LeaderTls(given.forward().sslBundle(), bundles, settings));
  }

  @Bean
  @Lazy(false) // no bean asks for it
  ReachMonitor registrarReachMonitor(LeaderElector elector, RegistrarProperties given) {
    return new ReachMonitor(elector, ReachMonitor.patienceWith(given)).start();
  }

  @Bean
  FailedForwards registrarFailedForwards() {
    return new FailedForwards();
  }

  /** This is a separate bean, because the filters are created before the elector should exist. */
  @Bean
  @Lazy(false) // no bean asks for it
  InitializingBean registrarForwardWarnings(LeaderElector elector, FailedForwards failed) {
    return () -> elector.warnOf(failed::warning);
  }

  @Bean
  @Lazy(false) // no bean asks for it
  SilenceMonitor registrarSilenceWatch(
      LeaderConnections connections,
      ObjectProvider<LeaderElector> elector,
      RegistrarProperties given) {
    return new SilenceMonitor(connections, new LeaderAddress(elector), given.forward().timeout())
        .start();
  }
}
