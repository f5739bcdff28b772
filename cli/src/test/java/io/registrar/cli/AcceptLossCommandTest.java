package io.registrar.cli;

import static io.registrar.cli.ExitStatus.CANNOT_RUN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.registrar.RecoveryException;
import io.registrar.Witness;
import io.registrar.record.Agent;
import io.registrar.tck.fault.FileDamage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator types when a storage is rolled back or lost, or a command was cut off. */
class AcceptLossCommandTest {
  private static final String LEVELDB = "--registry=leveldb";

  private final Terminal terminal = new Terminal();
  @TempDir private Path directory;
  private Path work;
  private String here;
  private String flags;
  private String file;

  @BeforeEach
  void aMaster() throws Exception {
    work = Files.createDirectory(directory.resolve("work"));
    here = "--work_dir=" + work;
    flags = flagsFile(work);
    file = directory.resolve("today.snapshot").toString();
    LevelDbMaster.admits(work, "a1");
  }

  @Test
  void oneRollbackIsAcceptedAndNoLaterOne() throws Exception {
    Path dump = directory.resolve("dump");
    FileDamage.copyTree(work.resolve("registry.leveldb"), dump);
    LevelDbMaster.admits(work, "lost");
    rollBackTo(dump);
    String first = refusedLoss();

    assertThat(terminal.fail(CANNOT_RUN, "accept-loss", first + "0", flags))
        .contains("nothing was changed", "accept-loss " + first);
    terminal.fail(ExitStatus.USAGE, "accept-loss", first, flags, "--registry_name=other");
    assertThat(terminal.succeed("accept-loss", first, flags)).contains("is accepted");
    assertThat(terminal.succeed("accept-loss", first, flags)).contains("nothing was changed");
    assertThat(agentsAfter("a2")).containsExactly("a1", "a2");

    rollBackTo(dump);
    terminal.fail(CANNOT_RUN, "accept-loss", first, LEVELDB, here);
    terminal.succeed("accept-loss", refusedLoss(), LEVELDB, here);
    assertThat(agentsAfter("a3")).containsExactly("a1", "a3");
  }

  @Test
  void aReplacementFromAnOlderBackupNamesItsLoss() throws Exception {
    terminal.succeed("snapshot", "save", file, LEVELDB, here);
    LevelDbMaster.admits(work, "lost");
    FileDamage.deleteTree(work.resolve("registry.leveldb"));

    String said =
        terminal.succeed(
            "snapshot", "restore", file, "--registry_name=registry", "--replace", LEVELDB, here);
    assertThat(said).contains("registrar accept-loss " + refusedLoss());
    terminal.succeed("accept-loss", refusedLoss(), flags);
    assertThat(agentsAfter("a2")).containsExactly("a1", "a2");
  }

  @Test
  void theSourceOfALostTargetIsRestoredOnlyByName() throws Exception {
    Path target = directory.resolve("target");
    terminal.succeed("migrate", LEVELDB, "--work_dir=" + target, flags);
    FileDamage.deleteTree(target);
    assertThat(
            terminal.fail(CANNOT_RUN, "migrate", LEVELDB, "--work_dir=" + target, flags, "--back"))
        .contains("the target holds no registry", "snapshot save");

    terminal.succeed("snapshot", "save", file, LEVELDB, here);
    FileDamage.deleteTree(work.resolve("registry.leveldb"));
    String refusal =
        terminal.fail(
            CANNOT_RUN,
            "snapshot",
            "restore",
            file,
            "--registry_name=registry",
            "--replace",
            LEVELDB,
            here);
    String advised = refusal.substring(refusal.indexOf("--accept_loss=")).strip();
    terminal.succeed(
        "snapshot", "restore", file, "--registry_name=registry", advised, LEVELDB, here);
    assertThat(agentsAfter("a2")).containsExactly("a1", "a2");
  }

  @Test
  void aRestoreThatWasKilledBeforeItsWitnessIsFinishedByTheSameCommand() throws Exception {
    terminal.succeed("snapshot", "save", file, LEVELDB, here);
    Path fresh = directory.resolve("fresh");
    terminal.succeed(
        "snapshot", "restore", file, "--registry_name=registry", LEVELDB, "--work_dir=" + fresh);
    Files.delete(fresh.resolve(Witness.FILE_NAME));

    terminal.succeed(
        "snapshot", "restore", file, "--registry_name=registry", LEVELDB, "--work_dir=" + fresh);
    assertThat(fresh.resolve(Witness.FILE_NAME)).exists();
  }

  @Test
  void nothingMovesIntoMemoryOrOutOfAnEmptyStorage() throws Exception {
    assertThat(terminal.fail(CANNOT_RUN, "migrate", "--registry=in_memory", flags))
        .contains("not durable");
    assertThat(agentsAfter("a2")).containsExactly("a1", "a2");

    String empty = flagsFile(Files.createDirectory(directory.resolve("empty")));
    Path target = directory.resolve("target");
    assertThat(terminal.fail(CANNOT_RUN, "migrate", LEVELDB, "--work_dir=" + target, empty))
        .contains("there is no registry");
    assertThat(target).doesNotExist();
  }

  @Test
  void printedFlagsMeanTheSameInAnyDirectoryAndShell() {
    Path data = Path.of("").toAbsolutePath().relativize(directory.resolve("my data"));
    assertThat(terminal.succeed("migrate", LEVELDB, "--leveldb_path=" + data, here, flags))
        .contains("--leveldb_path='" + data.toAbsolutePath() + "'", "other masters cannot");
  }

  @Test
  void aMalformedNameIsAUsageError() {
    assertThat(terminal.fail(ExitStatus.USAGE, "accept-loss", "52", flags))
        .contains("REGISTRY:EPOCH:VERSION");
  }

  private String flagsFile(Path of) throws Exception {
    Path written = directory.resolve(of.getFileName() + ".flags");
    return "--from=" + Files.writeString(written, "registry=leveldb\nwork_dir=" + of + "\n");
  }

  private String refusedLoss() {
    return catchThrowableOfType(RecoveryException.class, () -> LevelDbMaster.admits(work, "no"))
        .loss()
        .orElseThrow()
        .toString();
  }

  private Stream<String> agentsAfter(String admitted) throws Exception {
    return LevelDbMaster.admits(work, admitted).all(Agent.TYPE).map(Agent::id);
  }

  private void rollBackTo(Path dump) throws Exception {
    FileDamage.copyTree(dump, work.resolve("registry.leveldb"));
  }
}
