package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.spi.StorageCatalog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a master tells of itself, and what an operator may tell it while it runs. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class StatusTest {
  private static final Duration SOON = Duration.ofSeconds(60);

  @Test
  void leaderAndStandbyReportTheirStatus(@TempDir Path backups) throws Exception {
    Instant before = Instant.now();
    StorageCatalog storages = StorageCatalog.of(List.of(new ElectingProvider()));
    String keeping = "--backup_dir=" + backups;
    try (RunningMaster first =
            RunningMaster.start(storages, "--registry=electing", keeping).awaitLeads();
        RunningMaster second = RunningMaster.start(storages, "--registry=electing")) {
      JsonNode leading = first.get("/status").json();
      assertThat(leading.path("state").asText()).isEqualTo("leading");
      assertThat(leading.path("address").asText()).isEqualTo(first.address().toString());
      assertThat(leading.at("/storage/registry").asText()).isEqualTo("electing");
      assertThat(leading.at("/storage/version").asLong()).isPositive();
      assertThat(leading.at("/backup/intervalSeconds").asLong()).isEqualTo(3600);
      assertThat(first.text("/metrics").body())
          .contains("registrar_backup_interval_seconds 3600.0");
      assertThat(leading.at("/disks/work_dir/freeBytes").asLong()).isPositive();
      assertThat(leading.at("/disks/backup_dir/totalBytes").asLong()).isPositive();
      assertThat(Instant.parse(leading.path("since").asText())).isBetween(before, Instant.now());
      assertThat(Instant.parse(leading.path("time").asText())).isBetween(before, Instant.now());
      JsonNode standby = second.get("/status").json();
      assertThat(standby.path("state").asText()).isEqualTo("standby");
      for (JsonNode either : List.of(leading, standby)) {
        assertThat(either.at("/storage/id").asText())
            .isNotEmpty()
            .isEqualTo(leading.at("/storage/id").asText());
        assertThat(either.path("leader").asText()).isEqualTo(first.address().toString());
      }
    }
  }

  @Test
  void aMasterSaysWhetherItHasTheLastBackup(@TempDir Path own, @TempDir Path other)
      throws Exception {
    StorageCatalog storages = StorageCatalog.of(List.of(new ElectingProvider()));
    try (RunningMaster first =
            RunningMaster.start(storages, "--registry=electing", "--backup_dir=" + own)
                .awaitLeads();
        RunningMaster second =
            RunningMaster.start(storages, "--registry=electing", "--backup_dir=" + other)) {
      await().atMost(SOON).until(() -> hasBackup(first).equals("true"));
      await().atMost(SOON).until(() -> hasBackup(second).equals("false"));
      try (Stream<Path> files = Files.list(own)) {
        Path file = files.findAny().orElseThrow();
        Files.move(file, other.resolve(file.getFileName()));
      }
      assertThat(List.of(hasBackup(first), hasBackup(second))).containsExactly("false", "true");
    }
  }

  private static String hasBackup(RunningMaster master) throws Exception {
    return master.get("/status").json().at("/backup/here").asText();
  }

  @Test
  void theLeadIsHandedOverAndTheMasterStandsBy() throws Exception {
    StorageCatalog storages = StorageCatalog.of(List.of(new ElectingProvider()));
    try (RunningMaster first = RunningMaster.start(storages, "--registry=electing").awaitLeads();
        RunningMaster second = RunningMaster.start(storages, "--registry=electing")) {
      RunningMaster.Response named = first.post("/leader/transfer?to=http%3A%2F%2Fx");
      assertThat(named.status()).isEqualTo(409);
      assertThat(named.error()).contains("cannot prefer a successor");
      assertThat(second.post("/leader/transfer").status()).as("the leader's to do").isEqualTo(307);
      RunningMaster.Response done = first.post("/leader/transfer");
      assertThat(done.json().path("from").asText()).isEqualTo(first.address().toString());
      second.awaitLeads();
      await()
          .atMost(SOON)
          .until(() -> first.get("/status").json().path("state").asText().equals("standby"));
      assertThat(first.ended()).isNotDone();
      assertThat(second.get("/history").json().toString()).contains("lead handed over");
    }
  }

  @Test
  void transferIsRefusedWithoutAnElection() throws Exception {
    try (RunningMaster master = RunningMaster.inMemory().awaitLeads()) {
      assertThat(master.post("/leader/transfer").status()).isEqualTo(409);
      assertThat(master.get("/status").json().path("state").asText()).isEqualTo("leading");
    }
  }

  @Test
  void logLevelChangesAtRuntime() throws Exception {
    String name = "io.registrar.example.nothing";
    try (RunningMaster master = RunningMaster.inMemory()) {
      String debug = "{\"level\":\"debug\",\"logger\":\"" + name + "\"}";
      assertThat(master.put("/logging", debug).json().at("/loggers").path(name).asText())
          .isEqualTo("debug");
      assertThat(master.get("/logging").json().at("/loggers").has(name)).isTrue();
      String inherited = "{\"level\":\"inherited\",\"logger\":\"" + name + "\"}";
      assertThat(master.put("/logging", inherited).json().at("/loggers").has(name)).isFalse();
      for (String wrong : List.of("{\"level\":\"loud\"}", "{\"level\":\"inherited\"}", "{}")) {
        assertThat(master.put("/logging", wrong).status()).as(wrong).isEqualTo(400);
      }
    }
  }
}
