package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.registrar.AuditLimits;
import io.registrar.internal.elector.settings.ElectorOptions;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.RecordKey;
import io.registrar.spring.internal.RegistrarProperties;
import io.registrar.spring.internal.WebAddress;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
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
    "storage=LEVELDB work-dir=target/unused, registrar.storage: there is no registry storage",
    "storage=leveldb work-dir=target/odd\u00A0, registrar.work-dir: the path [target/odd<U+00A0>]",
    "storage=in_memory adress=x, registrar.adress",
    "storage=leveldb work-dir=target/unused options.leveldb-pth=x, registrar.options.leveldb-path",
    "storage=in_memory queue-capacity=0, registrar.queue-capacity: the queue",
    "storage=in_memory set-aside=flag, registrar.set-aside: expected KIND/ID",
    "storage=in_memory copy-age=-1s, registrar.copy-age:",
    "storage=in_memory crash-detection=5052, registrar.crash-detection: expected HOST:PORT",
    "storage=in_memory patience=-1s, registrar.patience:",
    "storage=in_memory forward.exempt=login, needs a / before login",
    "storage=in_memory decisions-kept=1, 'Add the unit, such as 1d'",
    "storage=in_memory decisionsKept=59999, registrar.decisions-kept=59999 has no unit",
    "storage=leveldb work-dir=~/data, Write ${user.home}/data",
    "storage=jdbc work-dir=target/unused, needs spring.datasource.url or registrar.options.jdbc-url",
    "storage=in_memory admin.prot=0, the admin port has no option"
  })
  void aMistakeStopsTheStart(String properties, String message) {
    runner
        .withPropertyValues(("registrar." + properties.replace(" ", " registrar.")).split(" "))
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
  }

  static Stream<String> optionsOfTheElector() {
    return ElectorOptions.ALL.stream().map(option -> option.name().replace('_', '-'));
  }

  @ParameterizedTest
  @MethodSource("optionsOfTheElector")
  void eachOptionOfTheElectorIsReadUnderItsName(String name) {
    runner
        .withPropertyValues(
            "registrar.storage=leveldb",
            "registrar.work-dir=target/unused",
            "registrar.options." + name + "=?")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasMessageContaining(
                        PropertySpelling.STORAGE.of(name.replace('-', '_')) + ": "));
  }

  @ParameterizedTest
  @CsvSource({"decisions-kept=60000", "decisions-kept=365ms", "store-timeout=999"})
  void otherBareNumbersKeepTheirMeaning(String property) {
    long millis = Long.parseLong(property.replaceAll("\\D", ""));
    inMemory
        .withPropertyValues("registrar." + property)
        .run(
            context -> {
              var options =
                  ElectorView.of(context.getBean(LeaderElector.class)).placement().options();
              assertThat(List.of(options.decisionsKept(), options.storeTimeout()))
                  .contains(Duration.ofMillis(millis));
            });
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

  static class Adjusting {
    @Bean
    Consumer<ElectorBuilder> adjustment() {
      return builder -> builder.options(options -> options.fetchTimeout(Duration.ofSeconds(7)));
    }
  }

  @Test
  void theSettingsReachTheRegistrarAndABeanHasTheLastWord() {
    String properties =
        "store-timeout=3s fetch-timeout=4s operation-limit=9s queue-capacity=5 set-aside=flag/a/b audit-entries=6 audit-size=2KB decisions-kept=8d hostname=h version=v";
    inMemory
        .withUserConfiguration(Adjusting.class)
        .withPropertyValues(("registrar." + properties.replace(" ", " registrar.")).split(" "))
        .run(
            context -> {
              var options =
                  ElectorView.of(context.getBean(LeaderElector.class)).placement().options();
              assertThat(options.storeTimeout()).hasSeconds(3);
              assertThat(options.fetchTimeout()).hasSeconds(7);
              assertThat(options.operationLimit().orElseThrow()).hasSeconds(9);
              assertThat(options.queueCapacity()).isEqualTo(5);
              assertThat(options.setAside()).containsExactly(new RecordKey("flag", "a/b"));
              assertThat(options.auditLimits()).isEqualTo(new AuditLimits(6, 2048));
              assertThat(options.decisionsKept()).hasDays(8);
              assertThat(options.master().hostname() + options.master().version()).isEqualTo("hv");
            });
  }

  @Test
  void aWorkDirectoryThatCannotBeEncodedNamesTheLocale() {
    runner
        .withPropertyValues(
            "registrar.storage=leveldb", "registrar.work-dir=B" + Character.MIN_SURROGATE + "ro")
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining("LC_ALL"));
  }

  @ParameterizedTest
  @CsvSource({"127.0.1.1, 8080, 1", "127.0.1.1, 0, 0", "localhost, 8080, 0", "127.0.0.2, 8080, 0"})
  void aServerAtDebiansLoopbackGetsAWarning(String address, int port, int warnings) {
    ListAppender<ILoggingEvent> heard = new ListAppender<>();
    heard.start();
    Logger log = (Logger) LoggerFactory.getLogger(WebAddress.class);
    log.addAppender(heard);
    try {
      inMemory
          .withPropertyValues("server.address=" + address, "local.server.port=" + port)
          .run(context -> assertThat(context).hasNotFailed());
    } finally {
      log.detachAppender(heard);
    }
    assertThat(heard.list).hasSize(warnings);
  }

  @Test
  void theDefaultAddressIsNotDebiansLoopback() throws Exception {
    InetAddress debian = InetAddress.getByName("127.0.1.1");
    InetAddress own = InetAddress.getByName("10.0.0.5");
    List<InetAddress> interfaces =
        List.of(
            InetAddress.getByName("fe80::1"),
            InetAddress.getByName("fd00::5"),
            own,
            InetAddress.getByName("172.17.0.1"));
    assertThat(WebAddress.choose(debian, interfaces)).isEqualTo(own);
    assertThat(WebAddress.choose(interfaces.get(3), interfaces)).isEqualTo(interfaces.get(3));
    assertThat(WebAddress.choose(debian, List.of())).isEqualTo(debian);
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
