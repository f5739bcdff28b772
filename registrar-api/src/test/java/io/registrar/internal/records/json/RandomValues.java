package io.registrar.internal.records.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Draws valid values of a record class by its components' types, so new components are covered. */
final class RandomValues {
  private static final String[] ODD_TEXT = {
    "",
    " ",
    "\"",
    "\\",
    "/",
    "\n",
    "\0",
    "\177",
    "é",
    "\u0122",
    "😀",
    "\ud800",
    "null",
    "x".repeat(900)
  };
  private static final double[] ODD_DOUBLES = {
    0.0, -0.0, 1e-3, 1e-4, 9_999_999, 1e7, 2e23, Double.MIN_VALUE, Double.MAX_VALUE, Double.NaN
  };

  private final Random random;

  RandomValues(Random random) {
    this.random = random;
  }

  Object of(Type type) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType generic) {
      return container(generic);
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isEnum()) {
      return plain.getEnumConstants()[random.nextInt(plain.getEnumConstants().length)];
    }
    return switch (plain.getSimpleName()) {
      case "String" -> text();
      case "boolean" -> random.nextBoolean();
      case "int", "Integer" -> (int) number();
      case "long", "Long" -> number();
      case "double", "Double" -> amount();
      case "Instant" ->
          Instant.ofEpochSecond(rarely() ? random.nextLong() >> 10 : random.nextInt(), nanos());
      case "Duration" -> Duration.ofSeconds(number(), nanos());
      default -> validRecord(plain);
    };
  }

  private Object container(ParameterizedType type) throws ReflectiveOperationException {
    Type[] arguments = type.getActualTypeArguments();
    Map<String, Object> map = new HashMap<>();
    for (int left = random.nextInt(4); left > 0; left--) {
      map.put(text(), of(arguments[arguments.length - 1]));
    }
    if (type.getRawType() == Optional.class) {
      return map.values().stream().findFirst();
    }
    return type.getRawType() == List.class ? new ArrayList<>(map.values()) : map;
  }

  private Object validRecord(Class<?> type) throws ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Constructor<?> constructor = type.getDeclaredConstructor(types);
    constructor.setAccessible(true);
    InvocationTargetException refusal = null;
    for (int attempt = 0; attempt < 1_000; attempt++) {
      Object[] arguments = new Object[types.length];
      for (int i = 0; i < types.length; i++) {
        arguments[i] =
            !types[i].isPrimitive() && rarely() ? null : of(components[i].getGenericType());
      }
      try {
        return constructor.newInstance(arguments);
      } catch (InvocationTargetException e) {
        refusal = e;
      }
    }
    throw refusal;
  }

  private String text() {
    String word = Long.toHexString(number());
    return switch (random.nextInt(30)) {
      case 0 -> ODD_TEXT[random.nextInt(ODD_TEXT.length)];
      case 1, 2 -> (char) random.nextInt(130) + word;
      default -> word;
    };
  }

  private long number() {
    return rarely()
        ? random.nextLong() >> random.nextInt(64)
        : random.nextInt(1 << random.nextInt(17));
  }

  private double amount() {
    return switch (random.nextInt(12)) {
      case 0 -> ODD_DOUBLES[random.nextInt(ODD_DOUBLES.length)];
      case 1 -> Double.longBitsToDouble(random.nextLong());
      case 2, 3, 4 -> random.nextDouble() * number();
      default -> number();
    };
  }

  private int nanos() {
    int unit = (int) Math.pow(10, random.nextInt(10));
    return random.nextInt(1_000_000_000) / unit * unit;
  }

  private boolean rarely() {
    return random.nextInt(12) == 0;
  }
}
