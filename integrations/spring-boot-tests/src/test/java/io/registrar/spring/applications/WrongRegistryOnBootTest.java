package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.leader.LeaderElector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** A service that would work on records which are not its own does not start. */
@Tag("slow")
class WrongRegistryOnBootTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  @EnableAutoConfiguration
  static class Service {}

  @TempDir private Path work;
  private final List<String> database = new ArrayList<>();

  @BeforeEach
  void createDatabase() throws Exception {
    PostgresServer server = PostgresServer.shared();
    database.add("--spring.datasource.url=" + server.url(server.createDatabase()));
    database.add("--spring.datasource.username=" + server.user());
    database.add("--spring.datasource.password=" + Files.readString(server.passwordFile()).strip());
  }

  @Test
  void aSecondServiceNeedsANameWhetherOrNotTheFirstRuns() throws Exception {
    try (var orders = start("orders", "jdbc")) {
      orders.getBean(LeaderElector.class).awaitLead(LONG);
      assertThatBillingIsRefused();
      try (var billing = start("billing", "jdbc", "--registrar.name=billing")) {
        billing.getBean(LeaderElector.class).awaitLead(LONG);
      }
    }
    assertThatBillingIsRefused();
    try (var renamed = start("shop", "jdbc", "--registrar.application=orders")) {
      assertThat(renamed.getBean(LeaderElector.class).awaitLead(LONG).hasTerminated()).isFalse();
    }
  }

  private void assertThatBillingIsRefused() {
    assertThatThrownBy(() -> start("billing", "jdbc").close())
        .rootCause()
        .hasMessageContainingAll("'orders'", "registrar.name");
  }

  @Test
  void memoryIsRefusedOnlyOnTheDirectoryOfAStoredRegistry() throws Exception {
    start("orders", "in_memory").close();
    try (var stored = start("orders", "jdbc")) {
      stored.getBean(LeaderElector.class).awaitLead(LONG);
    }

    assertThatThrownBy(() -> start("orders", "in_memory").close())
        .rootCause()
        .hasMessageContainingAll("registry.witness", "profiles");
  }

  private ConfigurableApplicationContext start(String name, String storage, String... more) {
    List<String> all = new ArrayList<>(database);
    all.add("--spring.application.name=" + name);
    all.add("--registrar.storage=" + storage);
    all.add("--registrar.work-dir=" + work.resolve(name));
    all.addAll(List.of(more));
    return new SpringApplicationBuilder(Service.class)
        .web(WebApplicationType.NONE)
        .run(all.toArray(String[]::new));
  }
}
