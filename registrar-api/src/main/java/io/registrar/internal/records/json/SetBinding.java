package io.registrar.internal.records.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A set of scalars, as a JSON array: in its {@link Order}, or else in that of their bytes. */
final class SetBinding implements JsonBinding {
  private final ListBinding list;

  private record Written(Object element, byte[] bytes) {}

  SetBinding(JsonBinding elements) {
    list = new ListBinding(elements);
  }

  @Override
  public Object read(JsonInput in) throws UnusualJsonException {
    return distinct(list.read(in));
  }

  @Override
  public Object write(@Nullable Object value, JsonOutput out) throws UnusualJsonException {
    if (!(value instanceof Set<?> set) || !JsonBinding.isUsual(set)) {
      throw new UnusualJsonException();
    }
    List<Object> elements = new ArrayList<>(set);
    if (elements.size() > 1 && Order.of(set) == Order.NONE) {
      sort(elements);
    }
    return distinct(list.write(elements, out));
  }

  @Override
  public boolean isSame(@Nullable Object put, @Nullable Object back) {
    if (!(put instanceof Set<?> some && back instanceof Set<?> other)
        || !JsonBinding.isUsual(some)) {
      return false;
    }
    return Order.of(some) == Order.NONE
        ? some.size() == other.size() && new HashSet<>(some).equals(new HashSet<>(other))
        : list.inOrder(some, other);
  }

  private void sort(List<Object> elements) throws UnusualJsonException {
    Written[] all = new Written[elements.size()];
    for (int i = 0; i < all.length; i++) {
      JsonOutput alone = new JsonOutput(32, false);
      list.elements().write(elements.get(i), alone);
      all[i] = new Written(elements.get(i), alone.toBytes());
    }
    Arrays.sort(all, (one, other) -> Arrays.compareUnsigned(one.bytes, other.bytes));
    for (int i = 0; i < all.length; i++) {
      elements.set(i, all[i].element);
    }
  }

  private static Set<?> distinct(List<?> elements) throws UnusualJsonException {
    Set<?> set = new LinkedHashSet<>(elements);
    if (set.size() < elements.size()) {
      throw new UnusualJsonException();
    }
    return set;
  }
}
