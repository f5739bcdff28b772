package io.registrar.record.internal.json;

import java.lang.reflect.Field;

/**
 * A string that holds JSON, and so is full of quotes.
 *
 * <p>Not for every string: a record that the fast path reads is spared the check for colliding
 * names, and an earlier release would have to read a map with such keys through Jackson.
 */
final class NestedJsonBinding implements JsonBinding {
  /** By name, because this package must not depend on the class. */
  static boolean isFor(Field field) {
    return field.getDeclaringClass().getName().equals("io.registrar.internal.expiry.Receipt")
        && field.getName().equals("result");
  }

  @Override
  public Object read(AsciiJsonReader in) throws UnusualJsonException {
    return in.readEscapedString();
  }

  @Override
  public void write(Object value, AsciiJsonWriter out) throws UnusualJsonException {
    out.writeEscapedString((String) value);
  }
}
