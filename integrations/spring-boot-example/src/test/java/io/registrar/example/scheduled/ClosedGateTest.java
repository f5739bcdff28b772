package io.registrar.example.scheduled;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import io.registrar.watch.Watch;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that stops while it holds the lead for some work, and serves a slow write. */
@Tag("slow")
class ClosedGateTest {
  private static final RecordType<Lease> LEASES =
      RecordType.json("lease", Lease.class, Lease::id)
          .expiring(it -> Optional.of(it.renewed()), ofSeconds(1));

  record Lease(String id, Instant renewed) {}

  @EnableAutoConfiguration
  @RestController
  static class Service {
    final CompletableFuture<Boolean> admitted = new CompletableFuture<>();
    final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @Bean
    RecordType<Lease> leases() {
      return LEASES;
    }

    @PostMapping("/quick")
    void quick() {}

    @PostMapping("/slow")
    void slow() {
      admitted.complete(true);
      released.join();
    }
  }

  private final HttpClient client = HttpClient.newHttpClient();

  @Test
  void writesAreAdmittedDuringAHoldAndNothingExpiresOnceTheyAreNot() throws Exception {
    try (var context =
        new SpringApplicationBuilder(Service.class)
            .run(
                "--registrar.storage=in_memory",
                "--server.port=0",
                "--server.address=127.0.0.1",
                "--spring.config.name=none",
                "--registrar.forward.enabled=true",
                "--registrar.forward.hold=100ms")) {
      String base = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
      Service service = context.getBean(Service.class);
      LeaderElector elector = context.getBean(LeaderElector.class);
      Registrar term = elector.awaitLead(ofMinutes(1));
      Watch hold = elector.holdLead().orElseThrow();
      var slow = post(base + "/slow");
      service.admitted.join();
      var closed = CompletableFuture.runAsync(context::close, task -> new Thread(task).start());
      try {
        await().atMost(ofMinutes(1)).until(() -> refusesHolds(elector));
        assertThat(post(base + "/quick").join()).isEqualTo(200);
        hold.close();
        await().atMost(ofMinutes(1)).until(() -> post(base + "/quick").join() == 503);
        term.applyAndWait(
            edit -> {
              edit.put(LEASES, new Lease("worker", edit.now()));
              return true;
            });

        await()
            .during(ofSeconds(6))
            .atMost(ofSeconds(20))
            .until(() -> term.registry().get(LEASES, "worker").isPresent());
      } finally {
        service.released.complete(true);
      }
      assertThat(slow.join()).isEqualTo(200);
      closed.join();
    }
  }

  private static boolean refusesHolds(LeaderElector elector) {
    Optional<Watch> another = elector.holdLead();
    another.ifPresent(Watch::close);
    return another.isEmpty();
  }

  private CompletableFuture<Integer> post(String url) {
    var request = HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.noBody());
    return client
        .sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
        .thenApply(HttpResponse::statusCode);
  }
}
