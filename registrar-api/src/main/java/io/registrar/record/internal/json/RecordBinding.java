package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A Java record as a JSON object: components in their order, absent ones left out. */
final class RecordBinding implements JsonBinding {
  private final Constructor<?> constructor;
  private final Property[] properties;

  RecordBinding(Class<?> type, TextBinding text) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    properties = new Property[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        properties[i] = new Property(type.getDeclaredField(components[i].getName()), text);
      }
      constructor = type.getDeclaredConstructor(types);
      constructor.setAccessible(true);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot inspect " + type, e);
    }
  }

  @Override
  public Object read(AsciiJsonReader in) throws UnusualJsonException {
    @Nullable Object[] arguments = new Object[properties.length];
    in.expect('{');
    boolean first = true;
    for (int i = 0; i < properties.length; i++) {
      Property property = properties[i];
      Object value = null;
      if (in.accept(first ? property.name : property.commaAndName)) {
        value = property.binding.read(in);
        first = false;
      } else if (property.field.getType().isPrimitive()) {
        throw new UnusualJsonException();
      }
      arguments[i] = property.optional ? Optional.ofNullable(value) : value;
    }
    in.expect('}');
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new UnusualJsonException(); // Jackson hits the same error and reports its location
    }
  }

  @Override
  public void write(Object value, AsciiJsonWriter out) throws UnusualJsonException {
    out.write('{');
    boolean first = true;
    for (Property property : properties) {
      Object component = property.valueIn(value);
      if (component != null) {
        out.write(first ? property.name : property.commaAndName);
        property.binding.write(component, out);
        first = false;
      }
    }
    out.write('}');
  }

  private static final class Property {
    final Field field;
    final byte[] name;
    final byte[] commaAndName;
    final boolean optional;
    final boolean omittedIfEmpty;
    final JsonBinding binding;

    Property(Field field, TextBinding text) {
      this.field = field;
      field.setAccessible(true);
      commaAndName = (",\"" + field.getName() + "\":").getBytes(StandardCharsets.UTF_8);
      name = Arrays.copyOfRange(commaAndName, 1, commaAndName.length);
      optional = field.getType() == Optional.class;
      JsonInclude include = field.getAnnotation(JsonInclude.class);
      omittedIfEmpty = include != null && include.value() == JsonInclude.Include.NON_EMPTY;
      Type type = field.getGenericType();
      Type content = optional ? ((ParameterizedType) type).getActualTypeArguments()[0] : type;
      binding =
          NestedJsonBinding.isFor(field) ? new NestedJsonBinding() : JsonBinding.of(content, text);
    }

    /** Null if it is left out. */
    @Nullable Object valueIn(Object owner) {
      try {
        Object value = field.get(owner);
        if (value instanceof Optional<?> content) {
          return content.orElse(null);
        }
        return omittedIfEmpty && Map.of().equals(value) ? null : value;
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + field, e);
      }
    }
  }
}
