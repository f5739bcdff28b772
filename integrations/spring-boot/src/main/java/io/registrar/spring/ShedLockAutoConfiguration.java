package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import io.registrar.shedlock.RegistrarLockProvider;
import java.util.Collection;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;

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

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  @ConditionalOnBean(type = "net.javacrumbs.shedlock.spring.aop.MethodProxyScheduledLockAdvisor")
  static LockedSchedules registrarLockedSchedules() {
    return new LockedSchedules();
  }

  @Bean
  ApplicationStop registrarLockShutdown(ApplicationContext context) {
    return new ApplicationStop(
        context,
        () -> stopGranting(context),
        () -> ownProviders(context).forEach(RegistrarLockProvider::close));
  }

  private static boolean stopGranting(ApplicationContext context) {
    boolean held = false;
    for (RegistrarLockProvider provider : ownProviders(context)) {
      held |= provider.stopGranting();
    }
    return held;
  }

  /** The providers of a parent context outlive this one. */
  private static Collection<RegistrarLockProvider> ownProviders(ApplicationContext context) {
    return context.getBeansOfType(RegistrarLockProvider.class).values();
  }
}
