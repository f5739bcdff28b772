package io.registrar.spring;

import io.registrar.leader.LeaderElector;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Warns if an elector of the application's has displaced the one that the properties describe. */
@AutoConfiguration(after = RegistrarAutoConfiguration.class)
@ConditionalOnBean(LeaderElector.class)
@ConditionalOnMissingBean(RegistrarAutoConfiguration.class)
final class BackOffAutoConfiguration {
  private BackOffAutoConfiguration() {}

  /** A post-processor speaks before the start can fail for lack of one of the starter's beans. */
  @Bean
  static BeanFactoryPostProcessor registrarBackOffWarning() {
    return beans -> {
      // A search by type, as for a parameter, would create factory beans before Spring can inject.
      Environment settings =
          beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
      String storage =
          Binder.get(settings).bind("registrar.storage", String.class).orElseGet(() -> "");
      boolean excluded =
          ConditionEvaluationReport.get(beans)
              .getExclusions()
              .contains(RegistrarAutoConfiguration.class.getName());
      if (!storage.isBlank() && !excluded) {
        warn(storage, beans);
      }
    };
  }

  private static void warn(String storage, ListableBeanFactory beans) {
    String[] electors =
        BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
            beans, LeaderElector.class, true, false);
    LoggerFactory.getLogger(BackOffAutoConfiguration.class)
        .warn(
            "registrar.storage is {}, but the application's own LeaderElector bean ({}) turns the"
                + " starter off: it ignores registrar.*, calls no LeaderListener bean, and gives"
                + " controllers no Registrar. For a second registry beside the starter's, declare"
                + " yours with @Bean(defaultCandidate = false); to replace the starter's elector,"
                + " remove registrar.storage",
            storage,
            String.join(", ", electors));
  }
}
