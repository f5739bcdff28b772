package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.Agent;
import io.registrar.spi.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code registrar snapshot}, as an operator types it, on a real storage. */
class SnapshotCommandTest {
  private static final String LEVELDB = "--registry=leveldb";

  private final Terminal terminal = new Terminal();
  @TempDir private Path directory;
  private Path old;
  private String there;
  private String file;

  @BeforeEach
  void anOldMaster() throws Exception {
    old = Files.createDirectory(directory.resolve("old"));
    there = "--work-dir=" + old;
    file = directory.resolve("today.snapshot").toString();
    LevelDbMaster.admits(old, "a1");
  }

  @Test
  void aDrillBringsTheBackupUpBesideTheOldMaster() throws Exception {
    assertThat(terminal.succeed("snapshot", "save", file, LEVELDB, there))
        .contains("saved 2 records of registry ", file);
    assertThat(terminal.succeed("snapshot", "status", file))
        .containsPattern("version +2\\b")
        .containsPattern("records +2\\b");
    assertThat(terminal.succeed("snapshot", "status", "--output=json", file))
        .contains("\"records\":2,");
    terminal.succeed("snapshot", "verify", file);

    Path drill = directory.resolve("drill");
    assertThat(
            terminal.succeed(
                "snapshot",
                "restore",
                file,
                "--registry_name=registry",
                LEVELDB,
                "--work_dir=" + drill))
        .contains("refuse it", "--registry=leveldb --registry_name=registry --work_dir=" + drill);
    assertThat(LevelDbMaster.admits(drill, "a2").all(Agent.TYPE).map(Agent::id))
        .containsExactly("a1", "a2");
    assertThat(
            terminal.fail(
                ExitStatus.CANNOT_RUN,
                "snapshot",
                "restore",
                file,
                "--registry_name=registry",
                LEVELDB,
                "--work_dir=" + drill))
        .contains("not empty");
  }

  @Test
  void aLostStorageIsReplacedForTheMasterThatKnewIt() throws Exception {
    terminal.succeed("snapshot", "save", file, LEVELDB, there);
    Files.move(old.resolve("registry.leveldb"), directory.resolve("lost"));
    terminal.succeed(
        "snapshot", "restore", file, "--registry_name=registry", LEVELDB, "--replace", there);
    assertThat(LevelDbMaster.admits(old, "a2").all(Agent.TYPE).map(Agent::id))
        .containsExactly("a1", "a2");
  }

  @Test
  void damagedSnapshotIsRefusedBeforeAnyWrite() throws Exception {
    terminal.succeed("snapshot", "save", file, LEVELDB, there);
    byte[] bytes = Files.readAllBytes(Path.of(file));
    bytes[bytes.length - 6] ^= 1; // in the checksum
    Files.write(Path.of(file), bytes);
    assertThat(terminal.fail(ExitStatus.NOT_KEPT, "snapshot", "verify", file)).contains("damaged");
    Path target = directory.resolve("new");
    assertThat(
            terminal.fail(
                ExitStatus.CANNOT_RUN,
                "snapshot",
                "restore",
                file,
                "--registry_name=registry",
                LEVELDB,
                "--work_dir=" + target))
        .contains("damaged", "nothing was changed");
    assertThat(target).doesNotExist();
  }

  @Test
  void openFailureNamesItsCause() throws Exception {
    try (Storage running = LevelDbMaster.open(old)) {
      assertThat(running.capabilities()).isNotEmpty();
      assertThat(terminal.fail(ExitStatus.CANNOT_RUN, "snapshot", "save", file, LEVELDB, there))
          .containsSubsequence("in use", "--master=URL", "stop that master");
    }
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, "snapshot", "save", file, LEVELDB))
        .contains("--work_dir=PATH is needed");
    assertThat(Path.of(file)).doesNotExist();
  }

  @Test
  void savesFromARunningMaster() throws Exception {
    terminal.succeed("snapshot", "save", file, LEVELDB, there);
    byte[] bytes = Files.readAllBytes(Path.of(file));
    try (StubServers servers = new StubServers()) {
      String master =
          servers.start(
              "/snapshot",
              exchange -> {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(bytes);
                exchange.close();
              });
      String url = "--master=" + master;
      Path copy = directory.resolve("copy.snapshot");
      terminal.succeed("snapshot", "save", copy.toString(), url);
      assertThat(Files.readAllBytes(copy)).isEqualTo(bytes);
      terminal.fail(ExitStatus.USAGE, "snapshot", "save", copy.toString(), url, LEVELDB);
    }
  }

  @Test
  void printsHelp() {
    assertThat(terminal.succeed("snapshot", "--help"))
        .contains("save", "status", "verify", "restore");
    assertThat(terminal.succeed("snapshot", "restore", "--help"))
        .contains("--replace", "--work_dir", "--jdbc_url");
    assertThat(terminal.succeed("snapshot", "save", "--help")).contains("--master=URL");
  }
}
