package io.registrar.internal.records.json;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An enum's constants, under their stored names. */
final class EnumBinding implements JsonBinding {
  private final Class<?> type;
  private final Object[] constants;
  private final byte[][] quotedNames;

  EnumBinding(Class<?> type, List<String> names) throws UnusualJsonException {
    this.type = type;
    constants = type.getEnumConstants();
    quotedNames = new byte[constants.length][];
    for (int i = 0; i < constants.length; i++) {
      quotedNames[i] = JsonOutput.quoted("", names.get(i), "");
    }
  }

  @Override
  public Object read(JsonInput in) throws UnusualJsonException {
    for (int i = 0; i < constants.length; i++) {
      if (in.accept(quotedNames[i])) {
        return constants[i];
      }
    }
    throw new UnusualJsonException();
  }

  @Override
  public Object write(@Nullable Object value, JsonOutput out) throws UnusualJsonException {
    if (!(value instanceof Enum<?> constant) || !type.isInstance(constant)) {
      throw new UnusualJsonException();
    }
    out.write(quotedNames[constant.ordinal()]);
    return constant;
  }
}
