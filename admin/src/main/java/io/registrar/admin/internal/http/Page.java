package io.registrar.admin.internal.http;

import com.fasterxml.jackson.core.JsonGenerator;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A page that knows its place in its list. An id chooses it, and not a number, so that a reader
 * meets each lasting item once while others come and go. It costs a walk through the whole list.
 *
 * @param position how many items come before it
 * @param matching how many the list has
 */
public record Page<T>(List<T> items, int position, int matching) {
  /**
   * The first items after an id, or else the last before one.
   *
   * @param all in the order of their ids
   * @param before with an empty text, the end of the list
   */
  public static <T> Page<T> of(
      Stream<T> all,
      Function<T, String> id,
      Optional<String> after,
      Optional<String> before,
      int limit) {
    if (after.isPresent() && before.isPresent()) {
      throw RequestException.malformed("give 'after' or 'before', not both");
    }
    Deque<T> items = new ArrayDeque<>();
    int position = 0;
    int matching = 0;
    for (Iterator<T> each = all.iterator(); each.hasNext(); matching++) {
      T item = each.next();
      if (before.isPresent()) {
        if (before.get().isEmpty() || RecordKey.compareIds(id.apply(item), before.get()) < 0) {
          items.add(item);
        }
        if (items.size() > limit) {
          items.remove();
          position++;
        }
      } else if (after.isPresent() && RecordKey.compareIds(id.apply(item), after.get()) <= 0) {
        position++;
      } else if (items.size() < limit) {
        items.add(item);
      }
    }
    return new Page<>(List.copyOf(items), position, matching);
  }

  /** Whether a request asks for such a page, where a plain one would do without the walk. */
  public static boolean isAskedFor(Query query) {
    return query.isTrue("counted") || query.find("before").isPresent();
  }

  public boolean hasMore() {
    return position + items.size() < matching;
  }

  public void writePlace(JsonGenerator json) throws IOException {
    json.writeNumberField("position", position);
    json.writeNumberField("matching", matching);
  }
}
