package io.registrar.record.internal.json;

import java.util.ArrayList;
import java.util.List;

/** A list without nulls, as a JSON array. */
record ListBinding(JsonBinding elements) implements JsonBinding {
  @Override
  public Object read(AsciiJsonReader in) throws UnusualJsonException {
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
  public void write(Object value, AsciiJsonWriter out) throws UnusualJsonException {
    List<?> list = (List<?>) value;
    out.write('[');
    for (int i = 0; i < list.size(); i++) {
      if (i > 0) {
        out.write(',');
      }
      elements.write(list.get(i), out);
    }
    out.write(']');
  }
}
