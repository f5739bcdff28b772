package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.registrar.Registrar;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.fixture.net.Requests;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderListener;
import io.registrar.record.RecordType;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

/** An application declares an elector, beside the starter's or in its place. */
class SecondElectorOnBootTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Logger logger =
      (Logger) LoggerFactory.getLogger("io.registrar.spring.BackOffAutoConfiguration");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  record Job(String id) {
    static final RecordType<Job> TYPE = RecordType.json("job", Job.class, Job::id);
  }

  record Injected(LeaderElector plain, LeaderElector qualified) {}

  static class Archive {
    @Bean(defaultCandidate = false)
    @Lazy
    LeaderElector archive() {
      return LeaderElector.on("in_memory", Path.of("archive"), Map.of())
          .name("archive")
          .types(Job.TYPE)
          .start();
    }

    @Bean
    ApplicationListener<ApplicationStartedEvent> startArchive(
        @Qualifier("archive") ObjectProvider<LeaderElector> archive) {
      return started -> archive.getObject();
    }
  }

  static class Beside {
    final CompletableFuture<Registrar> led = new CompletableFuture<>();

    @Bean
    Injected injected(LeaderElector plain, @Qualifier("archive") LeaderElector qualified) {
      return new Injected(plain, qualified);
    }

    @Bean
    LeaderListener work() {
      return led::complete;
    }

    @Bean
    SecurityFilterChain withoutLogins(HttpSecurity http) throws Exception {
      return http.csrf(csrf -> csrf.disable()).build();
    }
  }

  static class Instead {
    @Bean
    LeaderElector north() {
      return LeaderElector.on("in_memory", Path.of(""), Map.of()).start();
    }
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
  }

  @Test
  void oneThatIsNoDefaultCandidateLeavesTheStarterOn() throws Exception {
    Injected electors;
    try (var context =
        application(Archive.class, Beside.class, Notes.class)
            .run(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--registrar.forward.enabled=true")) {
      electors = context.getBean(Injected.class);
      String port = context.getEnvironment().getProperty("local.server.port");
      URI note = URI.create("http://127.0.0.1:" + port + "/note");

      assertThat(Requests.status("POST", note)).isEqualTo(200);
      assertThat(Requests.status("GET", note)).isEqualTo(200);
      assertThat(electors.qualified().awaitLead(PATIENCE).registry().get(Notes.TYPE, "first"))
          .isEmpty();
      assertThat(context.getBean(Beside.class).led)
          .succeedsWithin(PATIENCE)
          .isSameAs(electors.plain().awaitLead(PATIENCE));
      // Forwarding looks its elector up like this.
      assertThat(context.getBeanProvider(LeaderElector.class).getObject())
          .isSameAs(electors.plain());
    }
    assertThat(electors.qualified().ended()).succeedsWithin(PATIENCE);
    assertThat(log.list).isEmpty();
  }

  /** A training run exits during the refresh. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itStartsAfterTheRefreshAlthoughNoBeanUsesIt(boolean lazy) {
    var startedInRefresh = new CompletableFuture<Boolean>();
    try (var context =
        application(Archive.class)
            .web(WebApplicationType.NONE)
            .lazyInitialization(lazy)
            .initializers(
                starting ->
                    starting.addApplicationListener(
                        event -> {
                          if (event instanceof ContextRefreshedEvent) {
                            startedInRefresh.complete(
                                starting.getBeanFactory().containsSingleton("archive"));
                          }
                        }))
            .run()) {
      assertThat(startedInRefresh).isCompletedWithValue(false);
      assertThat(context.getBeanFactory().containsSingleton("archive")).isTrue();
    }
  }

  @Test
  void anyOtherIsNamedInAWarning() {
    application(Instead.class).web(WebApplicationType.NONE).lazyInitialization(true).run().close();
    assertThat(log.list)
        .singleElement()
        .asString()
        .contains("WARN", "(north)", "defaultCandidate = false");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--registrar.storage=",
        "--spring.autoconfigure.exclude=io.registrar.spring.RegistrarAutoConfiguration"
      })
  void aReplacementOnPurposeGetsNoWarning(String argument) {
    application(Instead.class).web(WebApplicationType.NONE).run(argument).close();
    assertThat(log.list).isEmpty();
  }

  @Test
  void aChildOfTheStartersContextGetsNoWarning() {
    try (var parent = application().web(WebApplicationType.NONE).run()) {
      application().parent(parent).web(WebApplicationType.NONE).run().close();
    }
    assertThat(log.list).isEmpty();
  }

  @Test
  void theManualShowsThisCode() throws IOException {
    String page = Files.readString(Checkout.file("docs/spring-boot.md"));
    int from = page.indexOf("@Bean(defaultCandidate");
    Path source = Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java");
    assertThat(Files.readString(source))
        .containsIgnoringWhitespaces(page.substring(from, page.indexOf("```", from)));
  }

  private SpringApplicationBuilder application(Class<?>... beans) {
    return new SpringApplicationBuilder(WithoutDatabase.class)
        .sources(beans)
        .properties("registrar.storage=in_memory", "logging.level." + logger.getName() + "=warn")
        .initializers(
            context -> { // no earlier, because Boot resets the logging
              log.start();
              logger.addAppender(log);
            });
  }
}
