package io.registrar.internal.records.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A Java record as a JSON object: components in their order, absent ones left out. As with Jackson,
 * the accessors say what is written, and the fields what is compared.
 */
@SuppressWarnings("ReferenceEquality")
final class RecordBinding implements JsonBinding {
  private static final Object[] NO_ARGUMENTS = {};

  private final Class<?> type;
  private final Constructor<?> constructor;
  private final Property[] properties;

  RecordBinding(Constructor<?> constructor, Property[] properties) {
    this.type = constructor.getDeclaringClass();
    this.constructor = constructor;
    this.properties = properties;
  }

  @Override
  public Object read(JsonInput in) throws UnusualJsonException {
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
    return construct(arguments);
  }

  @Override
  public @Nullable Object write(@Nullable Object value, JsonOutput out)
      throws UnusualJsonException {
    if (value == null || value.getClass() != type) {
      throw new UnusualJsonException();
    }
    @Nullable Object[] arguments = new Object[properties.length];
    out.write('{');
    boolean first = true;
    for (int i = 0; i < properties.length; i++) {
      Property property = properties[i];
      Object component = property.writtenOf(value);
      if (component != null) {
        out.write(first ? property.name : property.commaAndName);
        component = property.binding.write(component, out);
        first = false;
      }
      arguments[i] = property.optional ? Optional.ofNullable(component) : component;
    }
    out.write('}');
    return out.rebuilding ? construct(arguments) : null;
  }

  @Override
  public boolean isSame(@Nullable Object put, @Nullable Object back) {
    if (put == null || back == null || put.getClass() != type || back.getClass() != type) {
      return false;
    }
    for (Property property : properties) {
      if (!property.isSameIn(put, back)) {
        return false;
      }
    }
    return true;
  }

  private Object construct(@Nullable Object[] arguments) throws UnusualJsonException {
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new UnusualJsonException(); // Jackson hits the same error and reports its location
    }
  }

  static final class Property {
    private final byte[] name;
    private final byte[] commaAndName;
    private final Field field;
    private final Method accessor;
    private final JsonBinding binding;
    private final boolean optional;
    private final boolean omittedIfEmpty;

    /**
     * @param binding of the content, if the component is an {@code Optional}
     */
    Property(String name, Field field, Method accessor, JsonBinding binding, boolean omittedIfEmpty)
        throws UnusualJsonException {
      this.name = JsonOutput.quoted("", name, ":");
      this.commaAndName = JsonOutput.quoted(",", name, ":");
      this.field = field;
      this.accessor = accessor;
      this.binding = binding;
      this.optional = field.getType() == Optional.class;
      this.omittedIfEmpty = omittedIfEmpty;
    }

    /** Null if it is left out. */
    private @Nullable Object writtenOf(Object owner) throws UnusualJsonException {
      try {
        Object value = accessor.invoke(owner, NO_ARGUMENTS);
        if (optional && value != null) {
          return ((Optional<?>) value).orElse(null);
        }
        return omittedIfEmpty && Map.of().equals(value) ? null : value;
      } catch (ReflectiveOperationException e) {
        throw new UnusualJsonException();
      }
    }

    private boolean isSameIn(Object put, Object back) {
      try {
        Object one = field.get(put);
        Object other = field.get(back);
        if (one == other) {
          return true;
        }
        return optional
            ? one != null
                && other != null
                && binding.isSame(
                    ((Optional<?>) one).orElse(null), ((Optional<?>) other).orElse(null))
            : binding.isSame(one, other);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + field, e);
      }
    }
  }
}
