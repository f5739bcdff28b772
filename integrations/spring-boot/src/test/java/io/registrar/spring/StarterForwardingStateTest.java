package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** What an instance says if forwarding is not what its property asks for. */
class StarterForwardingStateTest {
  private static final String PROPERTY = "registrar.forward.enabled";
  private static final String IN_MEMORY = "registrar.storage=in_memory";
  private static final AutoConfigurations STARTER =
      AutoConfigurations.of(RegistrarAutoConfiguration.class);

  private final WebApplicationContextRunner withMvc =
      new WebApplicationContextRunner().withConfiguration(STARTER).withPropertyValues(IN_MEMORY);

  private final Logger logger = (Logger) LoggerFactory.getLogger(ForwardingState.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void listen() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
  }

  private void assertSays(ApplicationContext context, String words) {
    Health health = context.getBean(HealthIndicator.class).health();
    assertThat(health.getStatus()).isEqualTo(Status.UP);
    assertThat(health.getDetails().get("forwarding")).asString().contains(words);
    assertThat(log.list).singleElement().asString().contains("WARN", words);
  }

  @Test
  void withoutMvc() {
    new ReactiveWebApplicationContextRunner()
        .withConfiguration(STARTER)
        .withPropertyValues(IN_MEMORY, PROPERTY + "=true")
        .run(context -> assertSays(context, "needs a web server with Spring MVC"));
  }

  /** As after an AOT build, the property changes once the conditions have been evaluated. */
  @ParameterizedTest
  @CsvSource({
    "false, true, Set it for the AOT build",
    "true, false, Turn it off for the AOT build"
  })
  void changedAfterTheBeansWereChosen(String before, String after, String says) {
    withMvc
        .withPropertyValues(PROPERTY + "=" + before)
        .withBean(
            BeanFactoryPostProcessor.class,
            () ->
                beans ->
                    beans
                        .getBean(ConfigurableEnvironment.class)
                        .getPropertySources()
                        .addFirst(new MapPropertySource("later", Map.of(PROPERTY, after))))
        .run(context -> assertSays(context, says));
  }

  @ParameterizedTest
  @CsvSource({"true, ON", "yes, ON", "on, ON", "1, ON", "no, OFF", "false, OFF"})
  void eachSpellingMeansTheSameToTheBeans(String value, ForwardingState state) {
    withMvc
        .withPropertyValues(PROPERTY + "=" + value)
        .run(context -> assertThat(ForwardingState.of(context)).isEqualTo(state));
  }
}
