package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.base.value.MasterIds;
import io.registrar.spi.Candidate;
import io.registrar.spring.internal.OwnApplication;
import io.registrar.spring.internal.RegistrarProperties;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.StandardEnvironment;

/** When a standby may forward to the leader of another application. */
class StarterApplicationsTest {
  @ParameterizedTest
  @CsvSource({
    "jdbc, '', orders, true",
    "zookeeper, '', orders, true",
    "jdbc, '', billing, false",
    "jdbc, '', '', false",
    "jdbc, registrar.name=registry, orders, false",
    "jdbc, registrar.application=orders, orders, false",
    "jdbc, registrar.application=, orders, false",
    "replicated_log, '', orders, false"
  })
  void onlyARegistryThatIsSharedByDefaultIsRefused(
      String storage, String property, String leaders, boolean refused) {
    var settings = new StandardEnvironment();
    TestPropertyValues.of(
            "spring.application.name=billing",
            "registrar.storage=" + storage,
            "registrar.work-dir=work")
        .and(property.isEmpty() ? "unrelated=1" : property)
        .applyTo(settings);
    var given = Binder.get(settings).bindOrCreate("registrar", RegistrarProperties.class);
    var leader = new Candidate(MasterIds.draw(leaders), "http://leader");

    Optional<String> objection = OwnApplication.of(given, settings).objectionTo(leader);

    assertThat(objection.isPresent()).isEqualTo(refused);
    objection.ifPresent(
        words ->
            assertThat(words)
                .contains(
                    "'billing'",
                    "'orders'",
                    "registrar.name",
                    "new work directory",
                    "set registrar.application to 'orders'"));
  }
}
