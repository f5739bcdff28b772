package io.registrar.record.internal.json;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A map from strings, without nulls, as a JSON object in the order of its keys. */
record MapBinding(JsonBinding values) implements JsonBinding {
  @Override
  public Object read(AsciiJsonReader in) throws UnusualJsonException {
    List<Map.Entry<String, Object>> entries = new ArrayList<>();
    in.expect('{');
    while (!in.accept('}')) {
      if (!entries.isEmpty()) {
        in.expect(',');
      }
      String key = in.readString();
      in.expect(':');
      entries.add(Map.entry(key, values.read(in)));
    }
    try {
      // Immutable already, so the Map.copyOf of a record's constructor copies nothing.
      return Map.ofEntries(entries.toArray(new Map.Entry<?, ?>[entries.size()]));
    } catch (IllegalArgumentException duplicateKey) {
      throw new UnusualJsonException();
    }
  }

  @Override
  public void write(Object value, AsciiJsonWriter out) throws UnusualJsonException {
    Map<?, ?> map = (Map<?, ?>) value;
    String[] keys = new String[map.size()];
    int count = 0;
    for (Object key : map.keySet()) {
      if (!(key instanceof String text)) {
        throw new UnusualJsonException();
      }
      keys[count++] = text;
    }
    Arrays.sort(keys);
    out.write('{');
    for (int i = 0; i < keys.length; i++) {
      if (i > 0) {
        out.write(',');
      }
      out.writeString(keys[i]);
      out.write(':');
      values.write(Objects.requireNonNull(map.get(keys[i])), out);
    }
    out.write('}');
  }
}
