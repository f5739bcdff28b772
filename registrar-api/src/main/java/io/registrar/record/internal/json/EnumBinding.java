package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;

/** An enum's constants, under their stored names. */
final class EnumBinding implements JsonBinding {
  private final Object[] constants;
  private final byte[][] quotedNames;

  EnumBinding(Class<?> type) {
    constants = type.getEnumConstants();
    quotedNames = new byte[constants.length][];
    for (int i = 0; i < constants.length; i++) {
      quotedNames[i] =
          ('"' + storedName((Enum<?>) constants[i]) + '"').getBytes(StandardCharsets.UTF_8);
    }
  }

  @Override
  public Object read(AsciiJsonReader in) throws UnusualJsonException {
    for (int i = 0; i < constants.length; i++) {
      if (in.accept(quotedNames[i])) {
        return constants[i];
      }
    }
    throw new UnusualJsonException();
  }

  @Override
  public void write(Object value, AsciiJsonWriter out) {
    out.write(quotedNames[((Enum<?>) value).ordinal()]);
  }

  private static String storedName(Enum<?> constant) {
    try {
      Field field = constant.getDeclaringClass().getField(constant.name());
      JsonProperty property = field.getAnnotation(JsonProperty.class);
      return property == null ? constant.name() : property.value();
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException("the constant " + constant + " has no field", e);
    }
  }
}
