package io.registrar.example.scheduled;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that stops while a run holds a lock, and it serves a slow write. */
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
    private final LeaderElector elector;

    Service(LeaderElector elector) {
      this.elector = elector;
    }

    @Bean
    static RecordType<Lease> leases() {
      return LEASES;
    }

    @PostMapping("/quick")
    void quick() {
      elector.holdLead().orElseThrow().close();
    }

    @PostMapping("/slow")
    void slow() {
      admitted.complete(true);
      released.join();
      elector.holdLead().orElseThrow().close();
    }
  }

  private final HttpClient client = HttpClient.newHttpClient();

  @Test
  void writesAreAdmittedDuringARunAndCanHoldTheLeadAndNothingExpiresOnceTheyAreNot()
      throws Exception {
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
      LockProvider locks = context.getBean(LockProvider.class);
      SimpleLock run = lock(locks, "run").orElseThrow();
      var slow = post(base + "/slow");
      service.admitted.join();
      var closed = CompletableFuture.runAsync(context::close, task -> new Thread(task).start());
      try {
        await().atMost(ofMinutes(1)).until(() -> refusesLocks(locks));
        assertThat(post(base + "/quick").join()).isEqualTo(200);
        run.unlock();
        await().atMost(ofMinutes(1)).until(() -> post(base + "/quick").join() == 503);
        term.applyAndWait(
                edit -> {
                  edit.put(LEASES, new Lease("worker", edit.now()));
                  return true;
                })
            .result();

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

  private static Optional<SimpleLock> lock(LockProvider locks, String name) {
    return locks.lock(new LockConfiguration(Instant.now(), name, ofMinutes(10), ZERO));
  }

  private static boolean refusesLocks(LockProvider locks) {
    Optional<SimpleLock> another = lock(locks, "another");
    another.ifPresent(SimpleLock::unlock);
    return another.isEmpty();
  }

  private CompletableFuture<Integer> post(String url) {
    var request = HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.noBody());
    return client
        .sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
        .thenApply(HttpResponse::statusCode);
  }
}
