package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.server.master.RunningMaster.Response;
import io.registrar.spi.FencedException;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader's read is confirmed, or says how old it may be. */
class LeaderReadsTest {
  @TempDir private Path directory;
  private final FaultyProvider storage = new FaultyProvider();
  private final CompletableFuture<Void> stall = new CompletableFuture<>();
  private final AtomicInteger confirmations = new AtomicInteger();
  private RunningMaster master;

  @BeforeEach
  void start() throws Exception {
    master =
        RunningMaster.start(
            StorageCatalog.of(List.of(storage)),
            "--registry=faulty",
            "--work_dir=" + directory.resolve("work"),
            "--registry_store_timeout=5mins");
    assertThat(master.put("/agents/a", RunningMaster.AGENT).status()).isEqualTo(201);
  }

  @AfterEach
  void stop() {
    stall.complete(null);
    master.close();
  }

  @Test
  void aDeposedLeaderDoesNotPassItsRecordsOffAsCurrent() {
    storage.injectInConfirmations(
        () -> {
          throw new FencedException("another master leads");
        });

    Response read = master.get("/agents/a");

    assertThat(read.status() == 503 || hasAge(read)).as("%s", read).isTrue();
  }

  @Test
  void readsGoOnWithAnAgeWhileTheStorageIsAway() {
    storage.injectInConfirmations(
        () -> {
          throw new UnavailableException("no route");
        });
    assertThat(List.of(master.get("/agents/a"), master.get("/agents/a")))
        .allMatch(read -> read.status() == 200 && hasAge(read));

    storage.injectInConfirmations(FaultyProvider.NONE);
    awaitCurrentRead();
  }

  @Test
  void readersBesideAStalledStorageAreAllAnswered() {
    storage.injectInConfirmations(
        () -> {
          confirmations.incrementAndGet();
          stall.join();
        });
    assertThat(master.get("/agents/a").json().get("ageMillis").asLong()).isGreaterThan(999);

    List<CompletableFuture<Response>> reads =
        Stream.generate(() -> master.sendAsync("/agents/a", "GET", "")).limit(500).toList();

    assertThat(reads)
        .map(CompletableFuture::join)
        .allMatch(read -> read.status() == 200 && hasAge(read));
    assertThat(master.get("/health/live").status()).isEqualTo(200);
    assertThat(confirmations).hasValue(1);
    stall.complete(null);
    awaitCurrentRead();
  }

  private void awaitCurrentRead() {
    await().atMost(Duration.ofMinutes(1)).until(() -> !hasAge(master.get("/agents/a")));
  }

  private static boolean hasAge(Response response) {
    return response.headers().containsKey("Age");
  }
}
