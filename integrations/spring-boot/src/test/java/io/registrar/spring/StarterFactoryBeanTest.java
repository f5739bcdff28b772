package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ListFactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** The starter's post-processors create no bean of the application before Spring can inject it. */
class StarterFactoryBeanTest {
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  RegistrarAutoConfiguration.class, BackOffAutoConfiguration.class))
          .withUserConfiguration(Hosts.class)
          .withPropertyValues("shop.host=north");

  static class Hosts {
    @Value("${shop.host}")
    String host = "not injected";

    /** Any search by type must create this factory to learn what it makes. */
    @Bean
    static FactoryBean<?> hostNames(Hosts hosts) {
      var factory = new ListFactoryBean();
      factory.setSourceList(List.of(hosts.host));
      return factory;
    }
  }

  @Test
  void withTheStartersElector() {
    assertInjected(application.withPropertyValues("registrar.storage=in_memory"));
  }

  @Test
  void withTheApplicationsElector() {
    assertInjected(
        application.withBean(
            LeaderElector.class,
            () -> LeaderElector.on("in_memory", Path.of(""), Map.of()).start()));
  }

  private static void assertInjected(ApplicationContextRunner runner) {
    runner.run(context -> assertThat(context.getBean("hostNames")).isEqualTo(List.of("north")));
  }
}
