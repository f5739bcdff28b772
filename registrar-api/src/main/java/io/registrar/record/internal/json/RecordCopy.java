package io.registrar.record.internal.json;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calls a plain record's constructor with the components that decoding would give it. */
record RecordCopy(MethodHandle constructor, MethodHandle[] accessors, DecodedCopy[] parts)
    implements DecodedCopy {
  private static final MethodType ACCESSOR = MethodType.methodType(Object.class, Object.class);
  private static final MethodType CONSTRUCTOR = MethodType.methodType(Object.class, Object[].class);

  /**
   * @param parts one for each component
   * @throws UnusualJsonException if the record is not plain, or not accessible by reflection
   */
  static RecordCopy of(Class<?> type, DecodedCopy[] parts) throws UnusualJsonException {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    MethodHandle[] accessors = new MethodHandle[components.length];
    MethodHandles.Lookup lookup = MethodHandles.lookup();
    try {
      Constructor<?> canonical = type.getDeclaredConstructor(types);
      if (!PlainTypes.isPlainRecord(type, canonical)) {
        throw new UnusualJsonException();
      }
      for (int i = 0; i < components.length; i++) {
        Method accessor = components[i].getAccessor();
        accessor.setAccessible(true);
        accessors[i] = lookup.unreflect(accessor).asType(ACCESSOR);
      }
      canonical.setAccessible(true);
      MethodHandle constructor =
          lookup
              .unreflectConstructor(canonical)
              .asFixedArity()
              .asSpreader(Object[].class, types.length)
              .asType(CONSTRUCTOR);
      return new RecordCopy(constructor, accessors, parts);
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      throw new UnusualJsonException();
    }
  }

  @Override
  public @Nullable Object of(@Nullable Object value) throws UnusualJsonException {
    if (value == null) {
      return null;
    }
    try {
      @Nullable Object[] components = new Object[parts.length];
      for (int i = 0; i < parts.length; i++) {
        components[i] = parts[i].of((Object) accessors[i].invokeExact(value));
      }
      return (Object) constructor.invokeExact(components);
    } catch (VirtualMachineError e) {
      throw e;
    } catch (Throwable e) {
      throw new UnusualJsonException(); // decoding reports the error
    }
  }
}
