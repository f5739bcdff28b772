package io.registrar.internal.records.json;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable class that is one JSON string: written by {@code toString}, and read by this
 * function. Any other spelling of a value is left to Jackson.
 */
public record TextBinding(Class<?> type, Function<String, ?> parser) implements JsonBinding {
  @Override
  public Object read(JsonInput in) throws UnusualJsonException {
    return parse(in.readString());
  }

  Object parse(String text) throws UnusualJsonException {
    try {
      Object value = parser.apply(text);
      if (value.toString().equals(text)) {
        return value;
      }
    } catch (RuntimeException invalid) {
      throw new UnusualJsonException();
    }
    throw new UnusualJsonException();
  }

  @Override
  public Object write(@Nullable Object value, JsonOutput out) throws UnusualJsonException {
    if (value == null || value.getClass() != type) {
      throw new UnusualJsonException();
    }
    String text = value.toString();
    out.writeString(text);
    return out.rebuilding ? parse(text) : value;
  }
}
