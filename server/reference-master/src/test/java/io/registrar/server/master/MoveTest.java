package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.registrar.Witness;
import io.registrar.fixture.net.Requests;
import io.registrar.spi.StorageCatalog;
import java.net.URI;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A master that moves its own registry, and what it says afterwards. */
@Timeout(120)
@Tag("slow")
class MoveTest {
  @TempDir private Path directory;

  @Test
  void exitsWithItsOwnStatusAndPrintsTheNewFlags() throws Exception {
    Path next = directory.resolve("next");
    try (RunningMaster master = start(directory.resolve("old"))) {
      assertThat(master.awaitLeads().put("/agents/a1", AGENT).status()).isEqualTo(201);
      assertThat(move(master, next)).doesNotContain("registry_name").endsWith("{\"done\":true}\n");
      ExitReason end = master.ended().get(30, TimeUnit.SECONDS);
      assertThat(end.code()).isEqualTo(ExitCode.MOVED);
      assertThat(end.lastLine())
          .contains("has moved to --registry=replicated_log --work_dir=" + next)
          .endsWith("What to do: start this master with the flags of the new storage");
    }
    assertThatExceptionOfType(CannotStartException.class)
        .isThrownBy(() -> start(directory.resolve("old")))
        .withMessageContaining("--work_dir=" + next)
        .withMessageContaining("start this master with those settings")
        .satisfies(refused -> assertThat(refused.code()).isEqualTo(ExitCode.MOVED));
    try (RunningMaster master = start(next)) {
      assertThat(master.awaitLeads().get("/agents/a1").status()).isEqualTo(200);
    }
  }

  @Test
  void aMasterThatKeepsLeadingReportsAndRemembersItsNewStorage() throws Exception {
    try (RunningMaster master = start(directory, "--registry=leveldb")) {
      master.awaitLeads().put("/agents/a1", AGENT);

      assertThat(keepLeading(master, "'registry':'replicated_log','registryName':'next'"))
          .contains("this master leads there")
          .endsWith("{\"done\":true}\n");

      assertThat(master.put("/agents/a2", AGENT).status()).isEqualTo(201);
      assertThat(master.get("/master").json().path("storage").asText()).isEqualTo("replicated_log");
      assertThat(master.get("/master").json().path("registry").asText()).isEqualTo("next");
      assertThat(master.text("/status").body()).contains("\"replicated_log\"");
      assertThat(master.get("/members").status()).isEqualTo(200);
      assertThat(master.text("/metrics").body())
          .contains("storage=\"replicated_log\"", "registrar_storage_log_ensemble_size 1")
          .doesNotContain("storage=\"leveldb\"");
    }
    assertThat(directory.resolve(Witness.FILE_NAME)).content().contains("replicated_log");
    assertThatExceptionOfType(CannotStartException.class)
        .isThrownBy(() -> start(directory, "--registry=leveldb"))
        .withMessageContaining("--registry_name=next")
        .satisfies(refused -> assertThat(refused.code()).isEqualTo(ExitCode.MOVED));
    try (RunningMaster master = start(directory, "--registry_name=next")) {
      assertThat(master.awaitLeads().get("/agents/a1").status()).isEqualTo(200);
      assertThat(master.get("/agents/a2").status()).isEqualTo(200);
    }
  }

  @Test
  void aMoveKeepsTheName() throws Exception {
    try (RunningMaster master = start(directory, "--registry_name=jobs").awaitLeads()) {
      assertThat(migrate(master, "'registry':'leveldb'"))
          .contains("--registry=leveldb --registry_name=jobs")
          .doesNotContain("name changes");
    }
  }

  @Test
  void aChangeOfNameIsAnnouncedAndIsAmongTheFlags() throws Exception {
    try (RunningMaster master = start(directory, "--registry_name=jobs").awaitLeads()) {
      assertThat(migrate(master, "'registry':'leveldb','registryName':'registry'"))
          .containsSubsequence(
              "from 'jobs' to 'registry'",
              "records were moved",
              "--registry=leveldb --registry_name=registry");
      assertThat(master.ended().get(30, TimeUnit.SECONDS).lastLine())
          .contains("--registry_name=registry");
    }
  }

  @Test
  void anUnusableTargetLeavesTheMasterOnItsStorage() throws Exception {
    try (RunningMaster master = start(directory, "--registry=leveldb").awaitLeads()) {
      assertThat(keepLeading(master, "'registry':'in_memory'")).contains("not durable");
      assertThat(keepLeading(master, "'registry':'leveldb'")).contains("was not moved");
      assertThat(keepLeading(master, "'registry':'leveldb','workDir':'" + directory + "/other'"))
          .contains("omit --work_dir");

      assertThat(master.put("/agents/a1", AGENT).status()).isEqualTo(201);
      assertThat(master.get("/master").json().path("storage").asText()).isEqualTo("leveldb");
    }
  }

  @Test
  void nothingMovesIntoATemporaryWorkDirectory() throws Exception {
    try (RunningMaster master =
        RunningMaster.start(StorageCatalog.discover(), "--registry=in_memory").awaitLeads()) {
      assertThat(migrate(master, "'registry':'leveldb'")).contains("is deleted when it exits");
      assertThat(master.put("/agents/a1", AGENT).status()).isEqualTo(201);
    }
  }

  @Test
  void aRelativePathIsPrintedInFullAndANewWorkDirectoryGetsItsWitness() throws Exception {
    Path data = Path.of("").toAbsolutePath().relativize(directory.resolve("data"));
    Path next = directory.resolve("next");
    try (RunningMaster master = start(directory.resolve("old")).awaitLeads()) {
      String options = "'options':{'leveldb_path':'" + data + "'}";
      assertThat(migrate(master, "'registry':'leveldb','workDir':'" + next + "'," + options))
          .contains("--leveldb_path=" + data.toAbsolutePath(), "other masters cannot share");
    }
    assertThat(next.resolve(Witness.FILE_NAME)).exists();
  }

  private static String keepLeading(RunningMaster master, String fields) throws Exception {
    return migrate(master, "'keepLeading':true," + fields);
  }

  private static String move(RunningMaster master, Path to) throws Exception {
    return migrate(master, "'registry':'replicated_log','workDir':'" + to + "','options':{}");
  }

  private static String migrate(RunningMaster master, String fields) throws Exception {
    String target = "{" + fields.replace('\'', '"') + "}";
    return Requests.send("POST", URI.create(master.address() + "/migrate"), target).body();
  }

  private static RunningMaster start(Path work) throws Exception {
    return RunningMaster.start(StorageCatalog.discover(), "--work_dir=" + work);
  }

  private static RunningMaster start(Path work, String flag) throws Exception {
    return RunningMaster.start(StorageCatalog.discover(), "--work_dir=" + work, flag);
  }
}
