package io.registrar.cluster.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.CommandRun;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Gives records the values of a backup, and undoes that, at once or migrations later. */
final class PutBacks {
  private static final Pattern COUNT = Pattern.compile("(\\d+) records? (were|was) put back");

  /** The options of a run. A family's kind is the one that it has on the day of the run. */
  private record Selection(Set<Form.Family> families, String prefix, boolean removesAdded) {}

  private record Run(World.Backup backup, World.Backup saved, Selection selection) {}

  /**
   * @param changes the new value of each record; empty if it goes
   * @param doubtful records that a converted undo leaves absent, and may list as skipped
   */
  private record Plan(
      Map<RecordKey, Optional<Item>> changes, Set<RecordKey> skipped, Set<RecordKey> doubtful) {}

  private final World world;
  private @Nullable Run last;

  PutBacks(World world) {
    this.world = world;
  }

  void putBack() throws Exception {
    if (world.backups.isEmpty()) {
      return;
    }
    World.Backup backup =
        world.mostly(world.backups, it -> isOlder(it) || it.model().isHalfConverted());
    Set<Form.Family> families = EnumSet.of(world.any(world.program.forms()).family());
    world.program.forms().stream()
        .filter(any -> !world.oneIn(3))
        .forEach(it -> families.add(it.family()));
    Selection selection =
        new Selection(families, world.any(List.of("", "", "", "", "ｚ", "😀")), world.oneIn(2));
    World.Backup saved = world.asBackup(world.newFile("before"));
    if (run(backup, backup, selection, saved)) {
      last = new Run(backup, saved, selection);
      world.reached(isOlder(backup) ? Reached.PUT_BACK_CONVERTED : Reached.PUT_BACK_AS_IT_WAS);
      if (world.isLed() && world.oneIn(4) && !world.model.copy().expire(world.clock.instant())) {
        undo();
      }
    }
  }

  void undo() throws Exception {
    Run undone = last;
    if (undone == null) {
      return;
    }
    World.Backup saved = world.asBackup(world.newFile("again"));
    if (run(undone.saved, undone.backup, undone.selection, saved)) {
      world.reached(isOlder(undone.saved) ? Reached.UNDO_CONVERTED : Reached.UNDO);
    }
  }

  private boolean isOlder(World.Backup backup) {
    return backup.model().had.size() < world.model.had.size();
  }

  /**
   * Returns whether it has changed a record.
   *
   * @param applied the backup whose put-back is undone; or else {@code file}
   */
  private boolean run(
      World.Backup file, World.Backup applied, Selection selection, World.Backup saved)
      throws Exception {
    List<String> arguments = new ArrayList<>(List.of("put-back", file.file().toString()));
    world.program.forms().stream()
        .filter(it -> selection.families.contains(it.family()))
        .forEach(it -> arguments.add("--kind=" + it.type().kind()));
    if (arguments.size() == 2) {
      return false; // All of its kinds were dropped.
    }
    arguments.add("--prefix=" + selection.prefix);
    if (selection.removesAdded) {
      arguments.add("--remove_added");
    }
    if (!applied.equals(file)) {
      arguments.add("--undo=" + applied.file());
    }
    world.tell(String.join(" ", arguments) + ", after " + file.model().had);
    Optional<Plan> plan = plan(file, applied, selection);
    if (plan.isPresent() && file.model().isHalfConverted()) {
      world.reached(Reached.PUT_BACK_OF_A_HALF_CONVERTED_BACKUP);
    } else if (plan.isPresent()) {
      world.mayKill(5, 2);
    }
    CommandRun run = send(arguments, saved.file(), file);
    boolean killed = world.wasKilled();
    if (plan.isEmpty()
        || (run.gaveUp() && !killed && (mayBeRefused(file) || mayBeRefused(applied)))) {
      assertThat(run).matches(CommandRun::gaveUp, "is refused");
      world.reached(Reached.PUT_BACK_REFUSED);
      return false;
    }
    return killed && run.gaveUp() ? checkPart(plan.get(), run) : checkWhole(plan.get(), run);
  }

  /** Answers the question about an unrelated backup, which one move or restore must not raise. */
  private CommandRun send(List<String> arguments, Path save, World.Backup file) throws IOException {
    List<String> all = new ArrayList<>(arguments);
    String answer = "--from_registry=" + file.registry();
    if (world.generation - file.generation() > 1) {
      all.add("--dry_run");
      boolean asks = world.master().command(all).text().contains(answer);
      all.remove("--dry_run");
      if (asks) {
        world.reached(Reached.PUT_BACK_ASKED_FOR_THE_REGISTRY);
        all.add(answer);
      }
    }
    all.add("--save=" + save);
    return world.master().command(all);
  }

  private boolean checkWhole(Plan plan, CommandRun run) {
    boolean skips =
        !plan.skipped.isEmpty()
            || plan.doubtful.stream().anyMatch(key -> run.text().contains(key + ":"));
    assertThat(run.status()).as(run.text()).isEqualTo(skips ? 4 : 0);
    Matcher count = COUNT.matcher(run.text());
    assertThat(count.find() ? Integer.parseInt(count.group(1)) : 0)
        .as(run.text())
        .isEqualTo(plan.changes.size());
    for (RecordKey key : plan.skipped) {
      assertThat(run.text()).contains(key + ":");
      world.reached(Reached.PUT_BACK_SKIPPED_A_RECORD);
    }
    plan.changes.forEach(this::change);
    return !plan.changes.isEmpty();
  }

  /** After a kill, each record has its old value or its new one. */
  private boolean checkPart(Plan plan, CommandRun run) throws StorageException {
    Records stored = world.stored();
    Map<RecordKey, Optional<Item>> made = new TreeMap<>(plan.changes);
    made.entrySet()
        .removeIf(
            it ->
                !Arrays.equals(
                    stored.bytes(it.getKey()).orElse(null),
                    it.getValue().map(Item::bytes).orElse(null)));
    made.forEach(this::change);
    if (!made.isEmpty()) {
      assertThat(run.text()).doesNotContainIgnoringCase("nothing was changed");
      world.reached(Reached.KILL_WITHIN_A_PUT_BACK);
    }
    return !made.isEmpty();
  }

  private void change(RecordKey key, Optional<Item> value) {
    world.model.records.compute(key, (same, old) -> value.orElse(null));
  }

  /** Empty if the run must be refused. */
  private Optional<Plan> plan(World.Backup file, World.Backup applied, Selection selection) {
    Map<RecordKey, Item> wanted = today(file.model(), selection).orElse(null);
    Map<RecordKey, Item> earlier = today(applied.model(), selection).orElse(null);
    if (wanted == null || earlier == null) {
      return Optional.empty();
    }
    boolean undoes = !applied.equals(file);
    Map<RecordKey, Item> present = today(world.model, selection).orElseThrow();
    Set<RecordKey> keys = new TreeSet<>(earlier.keySet());
    if (selection.removesAdded) {
      keys.addAll((undoes ? wanted : present).keySet());
    }
    Plan plan = new Plan(new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
    if (undoes && isOlder(file)) {
      wanted.keySet().stream()
          .filter(key -> !keys.contains(key) && !present.containsKey(key))
          .forEach(plan.doubtful::add);
    }
    for (RecordKey key : keys) {
      Item value = wanted.get(key);
      if (Objects.equals(value, present.get(key))
          || (undoes && Objects.equals(value, earlier.get(key)))) {
        continue;
      }
      if ((undoes && !Objects.equals(present.get(key), earlier.get(key)))
          || (value != null && value.isDue(world.clock.instant()))) {
        plan.skipped.add(key);
      } else {
        plan.changes.put(key, Optional.ofNullable(value));
      }
    }
    return Optional.of(plan);
  }

  /** The chosen records of a backup in today's form; empty if they have none. */
  private Optional<Map<RecordKey, Item>> today(Model backup, Selection selection) {
    List<Change> had = world.model.had;
    int after = backup.had.size();
    if (after > had.size()
        || (after > 0 && !backup.had.get(0).steps().equals(had.get(0).steps()))) {
      return Optional.empty();
    }
    List<Item> chosen =
        backup.records.values().stream()
            .filter(it -> selection.families.contains(it.form().family()))
            .filter(it -> world.program.formOf(it.form().family()).isPresent())
            .toList();
    if (chosen.stream()
        .anyMatch(it -> world.program.lacksMigrationFor(it.form().family(), after))) {
      return Optional.empty();
    }
    Optional<Map<RecordKey, Item>> results = Change.convertAll(chosen, world.program.since(after));
    results.ifPresent(all -> all.keySet().removeIf(key -> !key.id().startsWith(selection.prefix)));
    return results;
  }

  /**
   * Whether it is in no one form, is from before a deleted migration, or knows a migration by
   * another description than the registry does. If it is taken, the result must still be right.
   */
  private boolean mayBeRefused(World.Backup backup) {
    Model saved = backup.model();
    return saved.isHalfConverted()
        || saved.had.size() < world.program.deleted()
        || !saved.had.equals(world.model.had.subList(0, saved.had.size()));
  }
}
