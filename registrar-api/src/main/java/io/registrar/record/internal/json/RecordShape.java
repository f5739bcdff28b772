package io.registrar.record.internal.json;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import org.jspecify.annotations.Nullable;

/**
 * The shape of a record whose components survive a round trip. Its constructor may still change or
 * reject the values that its accessors return, so the check invokes it.
 */
record RecordShape(MethodHandle constructor, MethodHandle[] accessors, RoundTripShape[] parts)
    implements RoundTripShape {
  private static final MethodType ACCESSOR = MethodType.methodType(Object.class, Object.class);
  private static final MethodType CONSTRUCTOR = MethodType.methodType(Object.class, Object[].class);

  /** Null if the class is not accessible by reflection. */
  static @Nullable RecordShape of(Class<?> type, RoundTripShape[] parts) {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    MethodHandle[] accessors = new MethodHandle[components.length];
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        Method accessor = components[i].getAccessor();
        accessor.setAccessible(true);
        accessors[i] = lookup.unreflect(accessor).asType(ACCESSOR);
      }
      Constructor<?> canonical = type.getDeclaredConstructor(types);
      canonical.setAccessible(true);
      MethodHandle constructor =
          lookup
              .unreflectConstructor(canonical)
              .asSpreader(Object[].class, types.length)
              .asType(CONSTRUCTOR);
      return new RecordShape(constructor, accessors, parts);
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      return null;
    }
  }

  /** Constructs the record from copies of its components. */
  Object copy(Object value, DecodedCopy[] copies) throws UnusualJsonException {
    try {
      @Nullable Object[] components = new Object[copies.length];
      for (int i = 0; i < copies.length; i++) {
        components[i] = copies[i].of((Object) accessors[i].invokeExact(value));
      }
      return (Object) constructor.invokeExact(components);
    } catch (Error e) {
      throw e;
    } catch (Throwable e) {
      throw new UnusualJsonException(); // the full round trip reports the error
    }
  }

  @Override
  public boolean roundTrips(@Nullable Object value) {
    if (value == null) {
      return true;
    }
    try {
      Object[] components = new Object[parts.length];
      for (int i = 0; i < parts.length; i++) {
        Object component = (Object) accessors[i].invokeExact(value);
        if (!parts[i].roundTrips(component)) {
          return false;
        }
        components[i] = component;
      }
      Object again = (Object) constructor.invokeExact(components);
      return value.equals(again) || Differences.between(value, again, JsonMapping.USUAL).isEmpty();
    } catch (Error e) {
      throw e;
    } catch (Throwable e) {
      return false; // the full round trip reports the error
    }
  }
}
