package io.registrar.record.internal.json;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;

/** How {@link FastJson} reads and writes the values of one Java type. Immutable. */
interface JsonBinding {
  Object read(AsciiJsonReader in) throws UnusualJsonException;

  void write(Object value, AsciiJsonWriter out) throws UnusualJsonException;

  /**
   * @throws IllegalStateException if there is no binding for the type
   */
  static JsonBinding of(Type type, TextBinding text) {
    JsonBinding scalar = type == text.type() ? text : ScalarBinding.BY_TYPE.get(type);
    if (scalar != null) {
      return scalar;
    }
    if (type instanceof Class<?> plain && (plain.isEnum() || plain.isRecord())) {
      return plain.isEnum() ? new EnumBinding(plain) : new RecordBinding(plain, text);
    }
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      if (generic.getRawType() == List.class) {
        return new ListBinding(of(arguments[0], text));
      }
      if (generic.getRawType() == Map.class && arguments[0] == String.class) {
        return new MapBinding(of(arguments[1], text));
      }
    }
    throw new IllegalStateException(
        "no binding for " + type + "; add one, or take its record out of FastJson.CLASSES");
  }
}
