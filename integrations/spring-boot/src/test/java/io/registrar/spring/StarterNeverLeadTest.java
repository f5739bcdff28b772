package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.shedlock.RegistrarLockProvider;
import io.registrar.spi.Election;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** {@code registrar.never-lead}. */
class StarterNeverLeadTest {
  private static final String NEVER = "--registrar.never-lead=true";

  @Test
  void webInstancesVoteAndForwardButRefuseAHandOver(@TempDir Path work) throws Exception {
    String members = WebInstance.members();
    try (var web = WebInstance.start(1, members, work, NEVER);
        var other = WebInstance.start(2, members, work, NEVER);
        var worker = WebInstance.start(3, members, work)) {
      assertThat(WebInstance.awaitLeader(List.of(web, other, worker))).isSameAs(worker);
      assertThat(web.post("/echo", "").headers().firstValue("Served-By")).contains(worker.port());
      var health =
          web.context().getBean("registrarHealthIndicator", HealthIndicator.class).health();
      assertThat(health.getDetails()).containsEntry("neverLeads", true);
      Election election = ElectorView.of(worker.elector()).lastStorage().orElseThrow().election();
      await()
          .during(Duration.ofSeconds(2))
          .atMost(WebInstance.PATIENCE)
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> election.nameSuccessor("1"))
                      .hasMessageContaining("never leads"));
    }
  }

  @Test
  void eachRefusedLockIsLoggedOnceUpToABound(@TempDir Path work) {
    var log = new ListAppender<ILoggingEvent>();
    Logger logger = (Logger) LoggerFactory.getLogger(RegistrarLockProvider.class);
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.INFO);
    try (var web = LeaderElector.on("memory", work, new SharedMemory()::open).neverLead().start()) {
      var locks = new RegistrarLockProvider(web);
      for (int n = 0; n < 300; n++) {
        var wanted =
            new LockConfiguration(Instant.now(), "web-" + n / 2, Duration.ofDays(1), Duration.ZERO);
        assertThat(locks.lock(wanted)).isEmpty();
      }
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }
    assertThat(log.list.stream().map(Object::toString).filter(line -> line.contains("'web-")))
        .hasSize(100)
        .doesNotHaveDuplicates()
        .allSatisfy(line -> assertThat(line).contains("[INFO]", "this instance never leads"))
        .last()
        .asString()
        .contains("'web-99'", "further locks are not logged");
  }

  @Test
  void inMemoryItIsIgnored() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(RegistrarAutoConfiguration.class))
        .withPropertyValues("registrar.storage=in_memory", NEVER.substring(2))
        .run(context -> assertThat(context.getBean(LeaderElector.class).registrar()).isPresent());
  }
}
