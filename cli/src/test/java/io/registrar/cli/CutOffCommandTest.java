package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Progress;
import io.registrar.record.Agent;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.StorageCatalog;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A verb that fails between two commits says how far it came, and its advice works. */
class CutOffCommandTest {
  private static final String LEVELDB = "--registry=leveldb";
  private static final String NAME = "--registry_name=registry";

  private final Terminal terminal = new Terminal();
  @TempDir private Path directory;
  private Path old;
  private Path fresh;
  private String backup;
  private String saved;

  @BeforeEach
  void backUp25RecordsAndAddOne() throws Exception {
    old = Files.createDirectory(directory.resolve("old"));
    fresh = directory.resolve("fresh");
    backup = directory.resolve("backup").toString();
    saved = directory.resolve("saved").toString();
    LevelDbMaster.admitsMany(old, 24);
    terminal.succeed("snapshot", "save", backup, LEVELDB, "--work_dir=" + old);
    LevelDbMaster.admits(old, "later");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 20", "3, 25"})
  void aRestoreCountsItsRecords(int commits, int records) throws Exception {
    String[] restore = {"snapshot", "restore", backup, LEVELDB, NAME, "--work_dir=" + fresh};

    assertThat(cutOff(fresh, commits, restore))
        .contains("At least " + records + " of 25 records", "repeat", "nothing needs undoing");

    terminal.succeed(restore);
    assertThat(agentsIn(fresh)).isEqualTo(24);
  }

  @ParameterizedTest
  @CsvSource({"0, may be deleted already", "1, At least 0 of 25", "3, At least 20 of 25"})
  void aRestoreInPlaceIsUndoneWithTheFileThatItNames(int commits, String told) throws Exception {
    assertThat(cutOff(old, commits, inPlace(backup)))
        .contains(told, "To undo it, repeat the command with " + saved)
        .doesNotContain("nothing");

    terminal.succeed(inPlace(saved));
    assertThat(agentsIn(old)).isEqualTo(25);
  }

  @Test
  void aRestoreInPlaceThatFailsTwiceStillGoesOn() throws Exception {
    cutOff(old, 2, inPlace(backup));
    assertThat(cutOff(old, 0, inPlace(backup)))
        .contains("may be deleted already", "the first run's --save");

    terminal.succeed(inPlace(backup));
    assertThat(agentsIn(old)).isEqualTo(24);
  }

  @Test
  void aMoveThatHasNotLeftCountsItsRecords() throws Exception {
    assertThat(cutOff(fresh, 2, migrate())).contains("was not moved", "sent 20 of 26 records");

    terminal.succeed(migrate());
    assertThat(agentsIn(fresh)).isEqualTo(25);
  }

  @Test
  void aMoveThatHasLeftSaysSoUntilItIsFinished() throws Exception {
    assertThat(cutOff(fresh, 3, migrate()))
        .contains("has left its old storage", "--from=FILE", "--back")
        .doesNotContain("not moved");
    assertThat(cutOff(fresh, 0, migrate())).contains("has left its old storage", "--back");

    terminal.succeed(migrate());
    assertThat(agentsIn(fresh)).isEqualTo(25);
  }

  @Test
  void theUndoOfAMoveGoesOn() throws Exception {
    String[] back = {"migrate", LEVELDB, "--work_dir=" + fresh, from(), "--back"};
    terminal.succeed(migrate());

    assertThat(cutOff(old, 0, back)).contains("the undo was cut off", "repeat the command");

    terminal.succeed(back);
    assertThat(agentsIn(old)).isEqualTo(25);
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, back)).contains("has not moved");
  }

  private String[] inPlace(String file) throws Exception {
    String id = SnapshotFile.verify(Path.of(backup), Progress.NONE).registry();
    return new String[] {
      "snapshot",
      "restore",
      file,
      LEVELDB,
      NAME,
      "--work_dir=" + old,
      "--overwrite=" + id,
      "--save=" + saved
    };
  }

  private String[] migrate() throws Exception {
    return new String[] {"migrate", LEVELDB, "--work_dir=" + fresh, from()};
  }

  private String from() throws Exception {
    return "--from="
        + Files.write(directory.resolve("flags"), List.of("registry=leveldb", "work_dir=" + old));
  }

  /** Returns the message of a command for which that storage takes only so many commits. */
  private static String cutOff(Path work, int commits, String... arguments) {
    StringWriter said = new StringWriter();
    int status =
        RegistrarCommand.with(StorageCatalog.of(List.of(new FailingLevelDb(work, commits))))
            .setOut(new PrintWriter(new StringWriter()))
            .setExecutionExceptionHandler(
                (e, line, parsed) -> {
                  said.append(e.getMessage());
                  return e instanceof CannotRunException ? ExitStatus.CANNOT_RUN.status() : 1;
                })
            .execute(arguments);
    assertThat(status).as("%s", said).isEqualTo(ExitStatus.CANNOT_RUN.status());
    return said.toString();
  }

  /** A master that admits a known agent changes none. */
  private static long agentsIn(Path work) throws Exception {
    return LevelDbMaster.admits(work, "a0").count(Agent.TYPE);
  }
}
