package io.registrar.example.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.fixture.process.Ports;
import io.registrar.leader.LeaderElector;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** Three instances on the log in one JVM, so that each supported Boot runs the whole starter. */
class JobInstancesTest {
  private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

  @Test
  void aStandbyTakesWritesButKeepsActuatorsRequests(@TempDir Path work) throws Exception {
    String members = new Ports().members(3);
    int admin = FreePorts.next();
    try {
      instances.add(start(1, work, members, "--registrar.admin.port=" + admin));
      instances.add(start(2, work, members, "--registrar.hostname=two"));
      instances.add(start(3, work, members, "--registrar.hostname=three"));
      await()
          .atMost(Duration.ofMinutes(2))
          .until(
              () ->
                  instances.stream().allMatch(it -> elector(it).health().isInOrder())
                      && instances.stream().anyMatch(JobInstancesTest::leads));
      var standby = instances.stream().filter(it -> !leads(it)).findFirst().orElseThrow();

      HttpResponse<String> created = JobClients.submit(address(standby), "a", "backup");
      assertThat(created.statusCode()).isEqualTo(201);
      for (var instance : instances) {
        URI job = address(instance).resolve("/jobs/" + JobClients.idIn(created.body()));
        assertThat(Requests.status("GET", job)).isEqualTo(200);
      }

      // A request that has had its one hop is served here only if its path is exempt.
      URI logger = address(standby).resolve("/actuator/loggers/jobs");
      String[] headers = {"Content-Type", "application/json", "Registrar-Forward", "forwarded"};
      assertThat(Requests.send("POST", logger, "{}", headers).statusCode()).isEqualTo(204);
      assertThat(Requests.send("POST", logger.resolve("/jobs"), "{}", headers).statusCode())
          .isEqualTo(503);

      assertThat(Requests.send("GET", logger.resolve("/actuator/health/registrar"), "").body())
          .contains("STANDING_BY");
      assertThat(Requests.status("GET", URI.create("http://127.0.0.1:" + admin + "/health/live")))
          .isEqualTo(200);
    } finally {
      instances.forEach(ConfigurableApplicationContext::close);
    }
  }

  private static ConfigurableApplicationContext start(
      int instance, Path work, String members, String more) {
    return new SpringApplicationBuilder(JobService.class)
        .profiles("log")
        .run(
            more,
            "--instance=" + instance,
            "--server.port=0",
            "--registrar.work-dir=" + work.resolve("work-" + instance),
            "--registrar.options.log-members=" + members,
            "--registrar.forward.linger=0s",
            "--management.endpoints.web.exposure.include=health,loggers",
            "--management.endpoint.health.show-details=always");
  }

  private static LeaderElector elector(ApplicationContext instance) {
    return instance.getBean(LeaderElector.class);
  }

  private static boolean leads(ApplicationContext instance) {
    return elector(instance).registrar().isPresent();
  }

  private static URI address(ApplicationContext instance) {
    return URI.create(
        "http://127.0.0.1:" + instance.getEnvironment().getProperty("local.server.port"));
  }
}
