package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.spi.StorageCatalog;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code --audit_file}: the history, each entry once, whoever has led. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class AuditFileTest {
  @Test
  void itGoesOnAfterTheLastEntryThatIsThere(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("audit.jsonl");
    StorageCatalog catalog = StorageCatalog.of(List.of(new ElectingProvider()));
    String[] flags = {"--registry=electing", "--audit_file=" + file};
    try (RunningMaster first = RunningMaster.start(catalog, flags).awaitLeads()) {
      first.put("/agents/a1", RunningMaster.AGENT);
      first.send("/agents/a1/gone", "POST", "", "X-Registrar-Principal", "zoe");
      await().until(() -> Files.exists(file) && Files.readString(file).contains("agent gone"));
    }
    assertThat(Files.readAllLines(file))
        .singleElement()
        .asString()
        .contains("\"principal\":\"zoe\"", "\"subjects\":[\"a1\"]");
    Files.writeString(file, "{\"sequence\":2,\"a", StandardOpenOption.APPEND); // a crash
    try (RunningMaster second = RunningMaster.start(catalog, flags).awaitLeads()) {
      second.put("/agents/a2", RunningMaster.AGENT);
      second.post("/agents/a2/deactivate");
      await().until(() -> Files.readString(file).contains("agent deactivated"));
    }
    assertThat(Files.readAllLines(file)).hasSize(3);
  }

  @Test
  void aRotationRepeatsNothingInThisTermOrTheNext(@TempDir Path directory) throws Exception {
    Path file = Files.createFile(directory.resolve("audit.jsonl"));
    StorageCatalog catalog = StorageCatalog.of(List.of(new ElectingProvider()));
    for (List<String> term : List.of(List.of("a1", "a2"), List.of("a3"))) {
      try (RunningMaster master =
          RunningMaster.start(catalog, "--registry=electing", "--audit_file=" + file)
              .awaitLeads()) {
        for (String id : term) {
          master.put("/agents/" + id, RunningMaster.AGENT);
          master.post("/agents/" + id + "/deactivate");
          await()
              .until(() -> Files.exists(file) && Files.readString(file).contains('"' + id + '"'));
          assertThat(Files.readAllLines(Files.move(file, directory.resolve(id)))).hasSize(1);
        }
      }
    }
  }

  @Test
  void entriesOfAnotherRegistryHideNone(@TempDir Path directory) throws Exception {
    Path file = Files.createFile(directory.resolve("audit.jsonl"));
    for (String id : List.of("a1", "a2")) {
      StorageCatalog another = StorageCatalog.of(List.of(new ElectingProvider()));
      try (RunningMaster master =
          RunningMaster.start(another, "--registry=electing", "--audit_file=" + file)
              .awaitLeads()) {
        master.put("/agents/" + id, RunningMaster.AGENT);
        master.post("/agents/" + id + "/deactivate");
        await().until(() -> Files.readString(file).contains('"' + id + '"'));
      }
    }
  }

  @Test
  void aPipeGetsEachEntry(@TempDir Path directory) throws Exception {
    Path pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    StorageCatalog catalog = StorageCatalog.of(List.of(new ElectingProvider()));
    try (RunningMaster master =
            RunningMaster.start(catalog, "--registry=electing", "--audit_file=" + pipe)
                .awaitLeads();
        BufferedReader lines = Files.newBufferedReader(pipe)) {
      for (String id : List.of("a1", "a2")) {
        master.put("/agents/" + id, RunningMaster.AGENT);
        master.post("/agents/" + id + "/deactivate");
        assertThat(lines.readLine()).contains('"' + id + '"');
      }
    }
  }
}
