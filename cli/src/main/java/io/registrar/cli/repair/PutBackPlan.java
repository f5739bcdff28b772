package io.registrar.cli.repair;

import io.registrar.spi.RecordKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What a put-back will send.
 *
 * @param keys sorted
 * @param skipped the other records that differ, each with the reason
 */
record PutBackPlan(List<RecordKey> keys, Map<RecordKey, String> skipped) {
  /** What the put-back does, or has done, to the records that its backup lacks. */
  enum Added {
    KEPT,
    REMOVED
  }

  static PutBackPlan of(ChosenRecords backup, PresentRecords present, Added added) {
    Set<RecordKey> keys = new TreeSet<>();
    backup.values().keySet().stream()
        .filter(key -> !backup.agreesWith(present, key))
        .forEach(keys::add);
    if (added == Added.REMOVED) {
      present.digests().keySet().stream()
          .filter(key -> !backup.values().containsKey(key))
          .forEach(keys::add);
    }
    return sorting(keys, key -> tooLarge(key, backup, present));
  }

  /**
   * @param saved what the earlier run has saved
   * @param undone what it has put back
   */
  static PutBackPlan undoing(
      ChosenRecords saved, ChosenRecords undone, PresentRecords present, Added added) {
    Set<RecordKey> keys = new TreeSet<>(undone.values().keySet());
    // A value that was put back may since have been split into fewer records than the saved one.
    if (added == Added.REMOVED || saved.wereConverted()) {
      keys.addAll(saved.values().keySet());
    }
    keys.removeIf(key -> saved.agreesWith(present, key) || saved.agreesWith(undone, key));
    keys.removeIf(
        key ->
            added == Added.KEPT
                && !undone.values().containsKey(key)
                && present.digests().containsKey(key));
    return sorting(
        keys,
        key -> {
          if (!undone.agreesWith(present, key)) {
            return Optional.of("it has changed since it was put back");
          }
          if (added == Added.KEPT && !undone.values().containsKey(key)) {
            return Optional.of(
                "after a migration, nothing shows whether it is gone because of the put-back;"
                    + " --remove_added brings it back");
          }
          return tooLarge(key, saved, present);
        });
  }

  private static Optional<String> tooLarge(
      RecordKey key, ChosenRecords backup, PresentRecords present) {
    if (backup.bytesOf(key) > PutBackBatches.LARGEST_VALUE) {
      return Optional.of("its value is too large for the admin port");
    }
    return present.tooLarge().contains(key)
        ? Optional.of(
            "its present value is too large for an undo to bring it back; 'registrar set-aside'"
                + " it first")
        : Optional.empty();
  }

  private static PutBackPlan sorting(
      Set<RecordKey> differing, Function<RecordKey, Optional<String>> objection) {
    List<RecordKey> keys = new ArrayList<>();
    Map<RecordKey, String> skipped = new TreeMap<>();
    for (RecordKey key : differing) {
      objection.apply(key).ifPresentOrElse(why -> skipped.put(key, why), () -> keys.add(key));
    }
    return new PutBackPlan(keys, skipped);
  }
}
