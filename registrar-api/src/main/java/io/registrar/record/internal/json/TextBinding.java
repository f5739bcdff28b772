package io.registrar.record.internal.json;

import java.util.function.Function;

/** A class that is one JSON string: written by {@code toString}, and read by this function. */
public record TextBinding(Class<?> type, Function<String, ?> parser) implements JsonBinding {
  @Override
  public Object read(AsciiJsonReader in) throws UnusualJsonException {
    try {
      return parser.apply(in.readString());
    } catch (IllegalArgumentException e) {
      throw new UnusualJsonException();
    }
  }

  @Override
  public void write(Object value, AsciiJsonWriter out) throws UnusualJsonException {
    if (!type.isInstance(value)) {
      throw new UnusualJsonException();
    }
    out.writeString(value.toString());
  }
}
