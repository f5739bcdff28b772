package io.registrar.internal.records.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A list without nulls, as a JSON array. */
record ListBinding(JsonBinding elements) implements JsonBinding {
  @Override
  public List<Object> read(JsonInput in) throws UnusualJsonException {
    List<Object> list = new ArrayList<>();
    in.expect('[');
    while (!in.accept(']')) {
      if (!list.isEmpty()) {
        in.expect(',');
      }
      list.add(elements.read(in));
    }
    return list;
  }

  @Override
  public List<@Nullable Object> write(@Nullable Object value, JsonOutput out)
      throws UnusualJsonException {
    if (!(value instanceof List<?> list) || list.getClass().getClassLoader() != null) {
      throw new UnusualJsonException();
    }
    List<@Nullable Object> back = new ArrayList<>(list.size());
    out.write('[');
    for (Object element : list) {
      if (!back.isEmpty()) {
        out.write(',');
      }
      back.add(elements.write(element, out));
    }
    out.write(']');
    return back;
  }

  @Override
  public boolean isSame(@Nullable Object put, @Nullable Object back) {
    return put instanceof List<?> some
        && back instanceof List<?> other
        && some.getClass().getClassLoader() == null
        && inOrder(some, other);
  }

  boolean inOrder(Collection<?> put, Collection<?> back) {
    Iterator<?> others = back.iterator();
    for (Object one : put) {
      if (!others.hasNext() || !elements.isSame(one, others.next())) {
        return false;
      }
    }
    return !others.hasNext();
  }
}
