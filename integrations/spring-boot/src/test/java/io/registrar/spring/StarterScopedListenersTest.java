package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.leader.LeaderListener;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.stereotype.Component;

/** The scope {@code prototype} stands in for Spring Cloud's, which makes the same proxies. */
class StarterScopedListenersTest {
  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(RegistrarAutoConfiguration.class))
          .withPropertyValues("registrar.storage=in_memory");

  static class Idle implements LeaderListener {
    @Override
    public void startLeading(Registrar registrar) {}
  }

  @Component("work")
  @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class ScopedClass extends Idle {}

  @Import(ScopedClass.class)
  static class OnAClass {}

  static class OnAMethod {
    @Bean
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    LeaderListener work() {
      return new Idle();
    }
  }

  static class ByInterface {
    @Bean
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
    Idle work() {
      return new Idle();
    }
  }

  static class Greeting {
    private final String text = UUID.randomUUID().toString();

    public String text() {
      return text;
    }
  }

  static class Harmless {
    final Set<String> heard = ConcurrentHashMap.newKeySet();

    @Bean
    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    Greeting greeting() {
      return new Greeting();
    }

    @Bean
    LeaderListener greet(Greeting greeting) {
      return LeaderListener.every(Duration.ofMillis(10), registrar -> heard.add(greeting.text()));
    }

    @Bean
    LeaderListener advised() {
      return (LeaderListener) new ProxyFactory(new Idle()).getProxy();
    }

    @Bean
    @Lazy
    LeaderListener lazy() {
      return new Idle();
    }

    @Bean
    @Scope("prototype")
    LeaderListener withoutProxy() {
      return new Idle();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {OnAClass.class, OnAMethod.class, ByInterface.class})
  void aListenerWithAScopedProxyIsRefusedByName(Class<?> beans) {
    application
        .withUserConfiguration(beans)
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasStackTraceContaining("bean 'work' has a scoped proxy"));
  }

  @Test
  void otherListenersStartAndCanCallAScopedBean() {
    application
        .withUserConfiguration(Harmless.class)
        .run(context -> await().until(() -> context.getBean(Harmless.class).heard.size() > 1));
  }
}
