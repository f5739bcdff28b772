package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;

/** A service starts on an empty storage, in a work directory with another registry's witness. */
@Tag("slow")
class OtherWitnessOnBootTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @TempDir private static Path ofSpringTest;
  @TempDir private Path work;

  static class NamedInCode {
    @Bean
    Consumer<ElectorBuilder> name() {
      return builder -> builder.name("bills");
    }
  }

  @ContextConfiguration(classes = WithoutDatabase.class)
  static class OfSpring {
    @DynamicPropertySource
    static void onTheLog(DynamicPropertyRegistry properties) {
      String address = "127.0.0.1:" + FreePorts.next();
      properties.add("registrar.storage", () -> "replicated_log");
      properties.add("registrar.options.log-listen", () -> address);
      properties.add("registrar.work-dir", ofSpringTest::toString);
    }
  }

  @BeforeEach
  void leaveAWitness() throws Exception {
    Files.createFile(work.resolve("orders.witness"));
  }

  @ParameterizedTest
  @CsvSource({"--registrar.name=ordres, ordres", "--unrelated=1, registry"})
  void aMistypedOrLostNameIsRefused(String property, String name) {
    try (var context = start(property, WithoutDatabase.class)) {
      assertThatThrownBy(() -> context.getBean(LeaderElector.class).awaitLead(LONG))
          .hasMessageContainingAll("named '" + name + "'", "orders.witness", "registrar.name");
    }
  }

  @Test
  void aNameFromABeanIsMeant() throws Exception {
    try (var context =
        start("--registrar.name=overridden", WithoutDatabase.class, NamedInCode.class)) {
      context.getBean(LeaderElector.class).awaitLead(LONG);
    }
    assertThat(work.resolve("bills.witness")).exists();
  }

  @Test
  void aSpringTestLeads() throws Exception {
    Files.createFile(ofSpringTest.resolve("orders.witness"));
    var test = new TestContextManager(OfSpring.class).getTestContext();
    try {
      ApplicationContext context = test.getApplicationContext();
      assertThat(context.getBean(LeaderElector.class).awaitLead(LONG).hasTerminated()).isFalse();
    } finally {
      test.markApplicationContextDirty(null);
    }
  }

  private ConfigurableApplicationContext start(String property, Class<?>... sources) {
    return new SpringApplicationBuilder(sources)
        .web(WebApplicationType.NONE)
        .run(
            "--registrar.storage=replicated_log",
            "--registrar.options.log-listen=127.0.0.1:" + FreePorts.next(),
            "--registrar.work-dir=" + work,
            property);
  }
}
