package io.registrar.internal.records.json;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A map from strings, without nulls, as a JSON object: in its {@link Order}, or else by keys. */
final class MapBinding implements JsonBinding {
  /** A recent key outlives its record, so it must be small. */
  private static final int LONGEST_RECENT = 64;

  private final JsonBinding values;

  // Keys that were interned lately, because interning is slow. Races are benign.
  private final @Nullable String[] recentKeys = new String[256];

  /** A map's own entries may be reused. */
  private record Pair(String key, Object value) implements Comparable<Pair> {
    @Override
    public int compareTo(Pair other) {
      return key.compareTo(other.key);
    }
  }

  MapBinding(JsonBinding values) {
    this.values = values;
  }

  @Override
  public Object read(JsonInput in) throws UnusualJsonException {
    Map<String, Object> map = new LinkedHashMap<>(8);
    in.expect('{');
    while (!in.accept('}')) {
      if (!map.isEmpty()) {
        in.expect(',');
      }
      String key = shared(in.readString());
      in.expect(':');
      if (map.put(key, values.read(in)) != null) {
        throw new UnusualJsonException();
      }
    }
    return map;
  }

  @Override
  public @Nullable Object write(@Nullable Object value, JsonOutput out)
      throws UnusualJsonException {
    if (!(value instanceof Map<?, ?> map) || !JsonBinding.isUsual(map)) {
      throw new UnusualJsonException();
    }
    Pair[] pairs = new Pair[map.size()];
    int count = 0;
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      pairs[count++] = new Pair((String) entry.getKey(), entry.getValue());
    }
    if (count > 1 && Order.of(map) == Order.NONE) {
      Arrays.sort(pairs);
    }
    Map<String, @Nullable Object> back = out.rebuilding ? new LinkedHashMap<>(2 * count) : null;
    out.write('{');
    for (int i = 0; i < pairs.length; i++) {
      if (i > 0) {
        out.write(',');
      }
      out.writeString(pairs[i].key);
      out.write(':');
      Object rebuilt = values.write(pairs[i].value, out);
      if (back != null) {
        back.put(shared(pairs[i].key), rebuilt);
      }
    }
    out.write('}');
    return back;
  }

  /** Records share equal keys, as those that Jackson reads do. Copies would multiply the heap. */
  private String shared(String key) {
    int slot = key.hashCode() & (recentKeys.length - 1);
    String recent = recentKeys[slot];
    if (recent != null && recent.equals(key)) {
      return recent;
    }
    String interned = key.intern();
    if (key.length() <= LONGEST_RECENT) {
      recentKeys[slot] = interned;
    }
    return interned;
  }

  @Override
  public boolean isSame(@Nullable Object put, @Nullable Object back) {
    if (!(put instanceof Map<?, ?> some && back instanceof Map<?, ?> other)
        || some.size() != other.size()
        || !JsonBinding.isUsual(some)) {
      return false;
    }
    Iterator<? extends Map.Entry<?, ?>> ordered =
        some.size() > 1 && Order.of(some) == Order.CHOSEN ? other.entrySet().iterator() : null;
    for (Map.Entry<?, ?> entry : some.entrySet()) {
      Map.Entry<?, ?> next = ordered == null ? null : ordered.next();
      if (!(entry.getKey() instanceof String key)
          || (next != null && !key.equals(next.getKey()))
          || !values.isSame(entry.getValue(), next != null ? next.getValue() : other.get(key))) {
        return false;
      }
    }
    return true;
  }
}
