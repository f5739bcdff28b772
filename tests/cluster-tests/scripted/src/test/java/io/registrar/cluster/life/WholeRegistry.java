package io.registrar.cluster.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.cli.CommandRun;
import io.registrar.spi.RecordKey;
import io.registrar.testing.SnapshotCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Saves, checks, restores and moves all records at once. */
record WholeRegistry(World world) {
  void backUp() throws Exception {
    Path file = world.newFile("backup");
    world.tell("save " + file);
    List<String> arguments = new ArrayList<>(List.of("snapshot", "save", file.toString()));
    if (!world.isLed()) {
      flags(world.place).forEach(it -> arguments.add("--" + it));
    }
    assertThat(
            world.isLed()
                ? world.master().command(arguments)
                : CommandRun.on(world.storage, arguments))
        .matches(CommandRun::succeeded, "succeeds");
    world.backups.add(world.asBackup(file));
  }

  /** The check before a deployment says what that deployment would. */
  void checkBackup() {
    if (world.backups.isEmpty()) {
      return;
    }
    World.Backup backup = world.any(world.backups);
    Program program = new Program(world.program.written(), 0, world.program.reworded());
    world.tell("check " + backup.file() + " for " + program);
    Map<RecordKey, String> unreadable = new TreeMap<>();
    Throwable refusal =
        catchThrowable(
            () ->
                unreadable.putAll(
                    SnapshotCheck.of(backup.file(), program.migrations(), program.types())
                        .unreadable()));
    boolean passed = refusal == null && unreadable.isEmpty();
    assertThat(passed)
        .as("it passes: %s %s", refusal, unreadable)
        .isEqualTo(program.misfit(backup.model()).isEmpty());
    world.reached(passed ? Reached.BACKUP_CHECK_PASSED : Reached.BACKUP_CHECK_REFUSED);
  }

  void restoreInPlace() throws Exception {
    if (world.backups.isEmpty() || world.hasJustMoved) {
      return;
    }
    world.stop();
    World.Backup backup = world.any(world.backups);
    World.Backup saved = world.asBackup(world.newFile("replaced"));
    runToTheEnd(
        Reached.KILL_WITHIN_A_RESTORE,
        world.place,
        "snapshot",
        "restore",
        backup.file().toString(),
        "--overwrite=" + saved.registry(),
        "--save=" + saved.file());
    world.backups.add(saved);
    world.generation++;
    world.model = backup.model().copy();
    world.reached(
        world.model.had.size() < saved.model().had.size()
            ? Reached.RESTORE_TO_BEFORE_A_MIGRATION
            : Reached.RESTORE);
  }

  void move() throws Exception {
    if (world.hasJustMoved) {
      return;
    }
    world.stop();
    Path flags = Files.write(world.newFile("flags"), flags(world.place));
    String target = world.newName("place");
    runToTheEnd(Reached.KILL_WITHIN_A_MOVE, target, "migrate", "--from=" + flags);
    world.place = target;
    world.hasJustMoved = true;
    world.generation++;
    world.reached(Reached.MOVE);
  }

  /** After a kill, repeats the command, as the manual says. */
  private void runToTheEnd(Reached kill, String place, String... verb) {
    List<String> arguments = new ArrayList<>(List.of(verb));
    world.tell(String.join(" ", arguments));
    flags(place).forEach(it -> arguments.add("--" + it));
    world.mayKill(2, 5);
    CommandRun run = CommandRun.on(world.storage, arguments);
    if (world.wasKilled()) {
      world.reached(kill);
      run = CommandRun.on(world.storage, arguments);
    }
    assertThat(run).matches(CommandRun::succeeded, "succeeds");
  }

  private List<String> flags(String place) {
    return List.of(
        "registry=" + MortalStorage.NAME,
        "registry_name=registry",
        "work_dir=" + world.work(),
        MortalStorage.PLACE.name() + "=" + place);
  }
}
