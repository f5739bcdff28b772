package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryHead;
import io.registrar.fixture.net.FreePorts;
import io.registrar.log.internal.port.LogPaths;
import io.registrar.record.MasterInfo;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore into a log of three is refused without asking a majority, and its advice works. */
@Tag("slow")
class RestoreIntoLogTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final Terminal terminal = new Terminal();
  private final List<Storage> members = new ArrayList<>();
  @TempDir private Path directory;
  private Path log;
  private Path ensemble;
  private String id;

  @BeforeEach
  void threeMembersRun() throws Exception {
    Path old = Files.createDirectory(directory.resolve("old"));
    LevelDbMaster.admits(old, "a1");
    terminal.succeed(
        "snapshot", "save", directory + "/backup", "--registry=leveldb", "--work_dir=" + old);
    StorageProvider provider = StorageCatalog.discover().named("replicated_log");
    String all =
        Stream.of(1, 2, 3)
            .map(it -> it + "@127.0.0.1:" + FreePorts.next())
            .collect(Collectors.joining(","));
    for (String member : List.of("1", "2", "3")) {
      Map<String, String> options = Map.of("log_replica_id", member, "log_members", all);
      Path work = Files.createDirectory(directory.resolve(member));
      members.add(
          provider.open(StorageSettings.read(provider, RegistryName.DEFAULT, work, options), LONG));
    }
    RegistrarOptions options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();
    try (Registrar leader = Registrar.recover(members.get(0), options)) {
      id = RegistryHead.of(leader.snapshot()).registry();
    }
    LogPaths paths = LogPaths.in(directory.resolve("1"), RegistryName.DEFAULT.text());
    log = paths.directory();
    ensemble = paths.ensembleFile();
  }

  @AfterEach
  void stop() {
    members.forEach(Storage::close);
  }

  @Test
  void itIsRefusedUntilBothPathsAreMovedAside() throws Exception {
    assertRefused();
    members.get(0).close();
    assertRefused();
    Files.move(log, directory.resolve("log-aside"));
    assertRefused();
    assertThat(log).doesNotExist();

    stop();
    Files.move(ensemble, directory.resolve("ensemble-aside"));
    assertThat(terminal.succeed(restore("--replace"))).contains("restored 2 records");
  }

  @Test
  void aLogWithoutItsEnsembleFileKnowsItsMembersToo() throws Exception {
    members.get(0).close();
    Files.delete(ensemble);

    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, restore("--replace")))
        .contains("a log of several members", "Replace a lost registry");
  }

  @Test
  void aSurvivorThatWasMadeTheOnlyMemberIsOverwritten() {
    stop();
    terminal.succeed("log", "recover", log.toString(), "--the_others_are_lost_for_good");

    assertThat(terminal.succeed(restore("--overwrite=" + id, "--save=" + directory + "/saved")))
        .contains("restored 2 records");
  }

  private void assertRefused() {
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, restore("--replace")))
        .contains(log + " has 3", "put-back", ensemble.toString(), "nothing was changed");
  }

  private String[] restore(String... more) {
    return Stream.concat(
            Stream.of(
                "snapshot",
                "restore",
                directory + "/backup",
                "--registry=replicated_log",
                "--registry_name=registry",
                "--work_dir=" + directory.resolve("1")),
            Stream.of(more))
        .toArray(String[]::new);
  }
}
