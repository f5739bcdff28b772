package io.registrar.admin.internal.watch;

import io.registrar.spi.RecordKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * The keys that the latest updates changed, bounded by their number. Not thread-safe.
 *
 * <p>Only a position between two updates can be resumed from. One within an update, as another
 * master may have given out, can have a record that came and went, whose key is not here.
 */
final class RecentKeys {
  static final int MAX_KEYS = 50_000;

  private final Deque<Step> steps = new ArrayDeque<>();
  private int size;

  private record Step(String from, List<RecordKey> keys) {}

  void add(String from, List<RecordKey> keys) {
    steps.addLast(new Step(state(from), keys));
    size += keys.size();
    while (size > MAX_KEYS) {
      size -= steps.removeFirst().keys().size();
    }
  }

  /** Every key that changed after the position, some repeatedly; none if that is not known. */
  List<RecordKey> since(String seen) {
    String wanted = state(seen);
    return steps.stream()
        .dropWhile(step -> !step.from().equals(wanted))
        .flatMap(step -> step.keys().stream())
        .toList();
  }

  /** A position without its epoch, which a reader may see rise before the next commit. */
  static String state(String position) {
    return position.replaceFirst(":[0-9]+", "");
  }
}
