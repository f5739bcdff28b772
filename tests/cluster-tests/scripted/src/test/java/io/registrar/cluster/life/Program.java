package io.registrar.cluster.life;

import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A version of the application.
 *
 * @param written its migrations as they were first written, with those that it has deleted
 * @param deleted how many of the first ones it no longer has
 * @param reworded whether they have new descriptions, and name the first ones in {@code formerly}
 */
record Program(List<Change> written, int deleted, boolean reworded) {
  /** Its migrations as a registry keeps them. */
  List<Change> changes() {
    return reworded ? written.stream().map(Change::reworded).toList() : written;
  }

  List<Migration> migrations() {
    List<Migration> all = new ArrayList<>();
    for (int i = deleted; i < written.size(); i++) {
      Migration migration = changes().get(i).migration(i + 1);
      all.add(reworded ? migration.formerly(written.get(i).description()) : migration);
    }
    return all;
  }

  List<Form<?>> forms() {
    List<Form<?>> forms = new ArrayList<>(Form.FIRST);
    for (Change change : written) {
      for (Change.Step step : change.steps()) {
        forms.remove(step.from());
        if (step.shape() != Change.Shape.DROPPED) {
          forms.add(step.to());
        }
      }
    }
    return forms;
  }

  Optional<Form<?>> formOf(Form.Family family) {
    return forms().stream().filter(it -> it.family() == family).findFirst();
  }

  RecordType<?>[] types() {
    return forms().stream().map(Form::type).toArray(RecordType<?>[]::new);
  }

  /** Why it must not lead this registry; empty if it must. */
  Optional<Reached> misfit(Model registry) {
    List<Change> had = registry.had;
    if (had.size() > written.size()) {
      return Optional.of(Reached.OLDER_PROGRAM_REFUSED);
    }
    if (registry.finished < deleted) {
      return Optional.of(Reached.PROGRAM_WITHOUT_A_NEEDED_MIGRATION_REFUSED);
    }
    for (int i = deleted; i < had.size(); i++) {
      if (!had.get(i).equals(written.get(i)) && !had.get(i).equals(changes().get(i))) {
        return Optional.of(Reached.PROGRAM_WITH_ANOTHER_MIGRATION_REFUSED);
      }
    }
    return Change.convertAll(registry.records.values(), since(had.size())).isEmpty()
        ? Optional.of(Reached.FAILING_MIGRATION_REFUSED)
        : Optional.empty();
  }

  List<Change> since(int migration) {
    return changes().subList(migration, written.size());
  }

  /** Whether it has deleted a migration that a value of that time needs. */
  boolean lacksMigrationFor(Form.Family family, int after) {
    return after < deleted && !Change.stepsFor(family, written.subList(after, deleted)).isEmpty();
  }

  /** The one record that a value of that time is today; empty if this program cannot say. */
  Optional<Item> today(Item item, int after) {
    return Change.convert(item, since(after))
        .filter(results -> results.size() == 1 && !lacksMigrationFor(item.form().family(), after))
        .map(results -> results.get(0));
  }

  boolean converts(Item item, int after) {
    return !Change.stepsFor(item.form().family(), since(after)).isEmpty();
  }
}
