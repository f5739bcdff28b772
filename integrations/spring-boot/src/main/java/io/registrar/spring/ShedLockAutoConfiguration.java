package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import io.registrar.shedlock.RegistrarLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextClosedEvent;

/** Gives ShedLock its locks if the application has added {@code registrar-shedlock}. */
@AutoConfiguration(after = RegistrarAutoConfiguration.class)
@ConditionalOnClass(
    name = {
      "net.javacrumbs.shedlock.core.LockProvider",
      "io.registrar.shedlock.RegistrarLockProvider"
    })
@ConditionalOnSingleCandidate(LeaderElector.class)
final class ShedLockAutoConfiguration {
  @Bean
  @Lazy(false) // it must count the locks down before the first run falls due
  @ConditionalOnMissingBean(LockProvider.class)
  RegistrarLockProvider registrarLockProvider(LeaderElector elector) {
    return new RegistrarLockProvider(elector);
  }

  /**
   * Before the elector's stop, during which writes are held back, because runs may take seconds.
   */
  @Bean
  ApplicationListener<ContextClosedEvent> registrarLockShutdown(
      ApplicationContext context, ObjectProvider<RegistrarLockProvider> providers) {
    return new ApplicationListener<>() {
      @Override
      public void onApplicationEvent(ContextClosedEvent event) {
        if (event.getApplicationContext() == context) {
          providers.forEach(RegistrarLockProvider::close);
        }
      }
    };
  }
}
