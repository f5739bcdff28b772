package io.registrar.internal.elector.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.Module;
import io.registrar.Refusal;
import io.registrar.internal.base.message.Causes;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.RecordKey;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Values of one class. They pass for records, so that they meet the checks of a put. */
record JsonValues<V>(JsonCodec<V> codec, RecordType<V> type, int form, Set<Class<?>> classes)
    implements Values<V> {
  private static final RecordKey KEY = new RecordKey("value", "value");
  private static final int MAX_BYTES = 256 * 1024;

  static <V> JsonValues<V> of(Class<V> type) {
    if (type == Void.class || type == void.class) {
      throw new IllegalArgumentException(
          "an input or a result is never null, so it cannot be Void; use Boolean, and give true");
    }
    if (type.getTypeParameters().length > 0) {
      throw new IllegalArgumentException(
          type.getName()
              + " does not say what it holds; put it into a record, or use ofOptional for an"
              + " Optional result");
    }
    Set<Class<?>> classes = new HashSet<>();
    int form = formOf(type, classes).hashCode();
    return of(JsonCodec.of(type), form, Set.copyOf(classes));
  }

  private static <V> JsonValues<V> of(JsonCodec<V> codec, int form, Set<Class<?>> classes) {
    return new JsonValues<>(
        codec, RecordType.of(KEY.kind(), codec, any -> KEY.id()).heldAsBytes(), form, classes);
  }

  @Override
  public Values<V> withModules(Module... more) {
    return of(codec.withModules(more), form, classes);
  }

  @Override
  public String write(String what, V value) throws Refusal {
    byte[] json;
    try {
      json = Records.EMPTY.with(type, value).bytes(KEY).orElseThrow();
    } catch (IllegalArgumentException e) {
      throw new Refusal(Refusal.Cause.INVALID, what + " cannot be sent: " + Causes.message(e));
    }
    if (json.length > MAX_BYTES) {
      throw new Refusal(
          Refusal.Cause.LIMIT,
          what + " has " + json.length + " bytes, and a call carries at most " + MAX_BYTES);
    }
    return new String(json, UTF_8);
  }

  @Override
  public V read(String json) {
    return codec.decode(json.getBytes(UTF_8));
  }

  @Override
  public boolean isWhole(V value, String json) {
    byte[] given = json.getBytes(UTF_8);
    byte[] known = codec.encode(value, null);
    return Arrays.equals(known, given) || Arrays.equals(known, codec.encode(value, given));
  }

  /** Leaves out what JSON does not show: the names of classes, and the order of fields. */
  private static String formOf(Type type, Set<Class<?>> seen) {
    if (type instanceof ParameterizedType generic) {
      return Stream.concat(
              Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()))
          .map(it -> formOf(it, seen))
          .collect(Collectors.joining(",", "<", ">"));
    }
    if (type instanceof WildcardType wildcard) { // Kotlin writes one for most lists
      return formOf(wildcard.getUpperBounds()[0], seen);
    }
    if (!(type instanceof Class<?> plain) || plain.isPrimitive()) {
      return type.getTypeName();
    }
    if (plain.isArray()) {
      return formOf(plain.getComponentType(), seen) + "[]";
    }
    if (plain.getName().startsWith("java.")) {
      return plain.getName();
    }
    if (!seen.add(plain)) {
      return "^";
    }
    Stream<String> fields =
        Stream.<Class<?>>iterate(
                plain, it -> it != null && !it.getName().startsWith("java."), Class::getSuperclass)
            .flatMap(it -> Stream.of(it.getDeclaredFields()))
            .filter(it -> it.isEnumConstant() || (!plain.isEnum() && isStored(it.getModifiers())))
            .sorted(Comparator.comparing(Field::getName))
            .map(it -> it.getName() + ":" + formOf(it.getGenericType(), seen));
    Stream<String> variants =
        plain.isSealed() && !plain.isEnum()
            ? Stream.of(plain.getPermittedSubclasses()).map(it -> formOf(it, seen))
            : Stream.empty();
    return Stream.concat(fields, variants).collect(Collectors.joining(",", "(", ")"));
  }

  private static boolean isStored(int modifiers) {
    return !Modifier.isStatic(modifiers) && !Modifier.isTransient(modifiers);
  }
}
