package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.registrar.leader.LeaderElector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Contexts that the test framework has not made, as in production. */
class StarterPropertiesTest {
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(RegistrarAutoConfiguration.class));
  private final ApplicationContextRunner inMemory =
      runner.withPropertyValues("registrar.storage=in_memory");

  @ParameterizedTest
  @CsvSource({
    "name=a, set registrar.storage",
    "storage=, set registrar.storage",
    "storage=leveldb, set registrar.work-dir",
    "storage=leveldb work-dir=, set registrar.work-dir",
    "storage=etcd work-dir=target/unused, leveldb",
    "storage=in_memory adress=x, registrar.adress",
    "storage=leveldb work-dir=target/unused options.leveldb-pth=x, leveldb_path",
    "storage=in_memory admin.prot=0, the admin port has no option"
  })
  void aMistakeStopsTheStart(String properties, String message) {
    runner
        .withPropertyValues(("registrar." + properties.replace(" ", " registrar.")).split(" "))
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
  }

  @Test
  void aVariableOverridesAnotherSpelling() {
    Map<String, Object> variables =
        Map.of(
            "REGISTRAR_OPTIONS_LOG_REPLICA_ID", "2",
            "REGISTRAR_WORK_DIR", "/data",
            "REGISTRAR_PORT", "tcp://127.0.0.1:80");
    inMemory
        .withPropertyValues(
            "registrar.options.log-replica-id=1",
            "registrar.options.log_members=m",
            "registrar.options.log-tls-ca=c")
        .withInitializer(
            context ->
                context
                    .getEnvironment()
                    .getPropertySources()
                    .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables)))
        .run(
            context -> {
              RegistrarProperties bound = context.getBean(RegistrarProperties.class);
              assertThat(bound.workDir()).isEqualTo("/data");
              assertThat(bound.options())
                  .isEqualTo(Map.of("log_replica_id", "2", "log_members", "m", "log_tls_ca", "c"));
            });
  }

  @Test
  void theOptionalLibrariesMayBeMissing() {
    ApplicationContextRunner bare =
        inMemory.withClassLoader(
            new FilteredClassLoader(
                "io.micrometer", "org.springframework.boot.health", "io.registrar.admin"));
    bare.run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("registrarMeterBinder"));
    bare.withPropertyValues("registrar.admin.port=0")
        .run(
            context ->
                assertThat(context).getFailure().hasStackTraceContaining(":registrar-admin"));
  }

  @Test
  void aSecondContextTakesOver(@TempDir Path work) {
    ApplicationContextRunner onDisk =
        runner.withPropertyValues("registrar.storage=leveldb", "registrar.work-dir=" + work);
    onDisk.run(
        first -> {
          awaitUp(first);
          onDisk.run(
              second -> {
                assertThat(status(second)).isEqualTo(Status.OUT_OF_SERVICE);
                first.close();
                awaitUp(second);
              });
        });
    assertThat(work.resolve("registry.witness")).exists();
  }

  private static void awaitUp(ApplicationContext context) {
    LeaderElector elector = context.getBean(LeaderElector.class);
    await().atMost(Duration.ofMinutes(1)).until(() -> elector.registrar().isPresent());
    assertThat(status(context)).isEqualTo(Status.UP);
  }

  private static Status status(ApplicationContext context) {
    return context.getBean(HealthIndicator.class).health().getStatus();
  }

  @Test
  void theMetersShowTheLeader() {
    inMemory.run(
        context -> {
          SimpleMeterRegistry meters = new SimpleMeterRegistry();
          context.getBean(MeterBinder.class).bindTo(meters);
          assertThat(meters.get("master.elected").gauge().value()).isOne();
        });
  }

  @Test
  void editorsKnowTheProperties() throws Exception {
    Path metadata = Path.of("target/classes/META-INF/spring-configuration-metadata.json");
    assertThat(Files.readString(metadata)).contains("registrar.work-dir", "own durable directory");
  }
}
