package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.internal.ElectorView;
import io.registrar.spi.Election;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
  void inMemoryItIsIgnored() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(RegistrarAutoConfiguration.class))
        .withPropertyValues("registrar.storage=in_memory", NEVER.substring(2))
        .run(context -> assertThat(context.getBean(LeaderElector.class).registrar()).isPresent());
  }
}
