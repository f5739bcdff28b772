package io.registrar.record;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Draws values of records, such as {@link GeneratedRecords}. Wild ones also have extreme scalars,
 * rare classes of collections, and elements that are null or of another type than is declared.
 */
@SuppressWarnings({"unchecked", "rawtypes"})
final class DrawnValues {
  private static final String[] ODD_TEXT =
      ("| a |\"|\\|/|\n\t\r\b\f|\1|\0|\177|é|\u0122\u20ac|😀|a😀b😀|\ud800|\udc00x|x\ud83d|\ufffd"
              + "|\uffff\uff0c|\u2028|null|k1|k2|k3|A|a|"
              // These end where Jackson's buffers do.
              + ("x".repeat(498) + "😀|" + "x".repeat(999) + "😀|" + "é\"".repeat(4100)))
          .split("\\|");
  private static final double[] ODD_DOUBLES = {
    0.0, -0.0, 1e-3, 1e-4, 9_999_999, 1e7, 2e23, 4.9e-324, 1.7e308, Double.NaN, 1.0 / 0, 0.1 + 0.2
  };
  private static final int ATTEMPTS = 20;

  @SuppressWarnings("serial")
  private static final class OwnList extends ArrayList<Object> {
    final int total = 4;
  }

  @SuppressWarnings("serial")
  private static final class OwnMap extends HashMap<Object, Object> {
    final int total = 4;
  }

  private final Random random;
  private final boolean wild;

  DrawnValues(Random random, boolean wild) {
    this.random = random;
    this.wild = wild;
  }

  /** Null for a record whose constructor has refused several sets of arguments. */
  Object of(Type type) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType generic) {
      return container((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
    }
    Class<?> plain = (Class<?>) type;
    if (plain.isEnum()) {
      return plain.getEnumConstants()[random.nextInt(plain.getEnumConstants().length)];
    }
    return switch (plain.getSimpleName()) {
      case "String", "Object" -> text();
      case "boolean", "Boolean" -> random.nextBoolean();
      case "int", "Integer" -> (int) number();
      case "long", "Long" -> number();
      case "double", "Double" -> amount();
      case "Float" -> random.nextFloat();
      case "byte[]" -> new byte[random.nextInt(3)];
      case "BigDecimal" ->
          rarely()
              ? new BigDecimal(new BigInteger(random.nextInt(4000), random), anyInt())
              : BigDecimal.valueOf(number(), random.nextInt(16) - 4);
      case "Instant" -> Instant.ofEpochSecond(second(), nanos());
      case "ZonedDateTime" -> Instant.ofEpochSecond(anyInt()).atZone(ZoneId.of("Europe/Berlin"));
      case "Duration" -> Duration.ofSeconds(number(), nanos());
      case "LocalDate" -> LocalDate.ofEpochDay(rarely() ? anyInt() : random.nextInt(40_000));
      case "UUID" -> new UUID(random.nextLong(), number());
      default -> record(plain);
    };
  }

  private Object record(Class<?> type) throws ReflectiveOperationException {
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Constructor<?> constructor = type.getDeclaredConstructor(types);
    constructor.setAccessible(true);
    for (int attempt = 1; ; attempt++) {
      Object[] arguments = new Object[types.length];
      for (int i = 0; i < types.length; i++) {
        boolean absent = !types[i].isPrimitive() && random.nextInt(14) == 0;
        arguments[i] = absent ? null : of(components[i].getGenericType());
      }
      try {
        return constructor.newInstance(arguments);
      } catch (InvocationTargetException refused) {
        if (attempt == ATTEMPTS) {
          return null;
        }
      }
    }
  }

  private Object container(Class<?> raw, Type[] arguments) throws ReflectiveOperationException {
    if (raw == Optional.class) {
      return Optional.ofNullable(random.nextInt(3) == 0 ? null : element(arguments[0]));
    }
    List<Object> elements = new ArrayList<>();
    Map<Object, Object> entries = new LinkedHashMap<>();
    for (int left = random.nextInt(random.nextInt(20) == 0 ? 15 : 4); left > 0; left--) {
      if (arguments.length == 2) {
        entries.put(element(arguments[0]), element(arguments[1]));
      } else {
        elements.add(element(arguments[0]));
      }
    }
    int kind = random.nextInt(wild ? 11 : 5);
    try {
      if (arguments.length == 2) {
        return raw == HashMap.class ? new HashMap<>(entries) : map(kind, entries);
      }
      return raw == Set.class ? set(kind, elements) : list(kind, elements);
    } catch (NullPointerException | ClassCastException unfitForThatKind) {
      return raw == Set.class
          ? new LinkedHashSet<>(elements)
          : raw == Map.class ? entries : elements;
    }
  }

  private static Map<?, ?> map(int kind, Map<Object, Object> entries) {
    return switch (kind) {
      case 0, 1 -> Map.copyOf(entries);
      case 2 -> new HashMap<>(entries);
      case 3 -> entries;
      case 4 -> new TreeMap<>(entries);
      case 5 -> Collections.unmodifiableMap(entries);
      case 6 -> filled(new TreeMap(Comparator.reverseOrder()), entries);
      case 7 -> filled(new OwnMap(), entries);
      case 8 -> new ConcurrentHashMap<>(entries);
      case 9 -> filled(new LinkedHashMap<>(16, 0.75f, true), entries);
      default -> Collections.unmodifiableMap(new HashMap<>(entries));
    };
  }

  private static Collection<?> set(int kind, List<Object> elements) {
    return switch (kind) {
      case 0, 1 -> Set.copyOf(elements);
      case 2 -> new HashSet<>(elements);
      case 3 -> new LinkedHashSet<>(elements);
      case 4 -> new TreeSet<>(elements);
      case 5 -> Collections.unmodifiableSet(new LinkedHashSet<>(elements));
      case 6 -> filled(new TreeSet(Comparator.reverseOrder()), elements);
      case 7 -> elements.isEmpty() ? Collections.emptySet() : EnumSet.copyOf((List) elements);
      default -> Collections.unmodifiableSet(new HashSet<>(elements));
    };
  }

  private static Collection<?> list(int kind, List<Object> elements) {
    return switch (kind) {
      case 0, 1 -> List.copyOf(elements);
      case 5 -> new LinkedList<>(elements);
      case 6 -> Arrays.asList(elements.toArray());
      case 7 -> filled(new OwnList(), elements);
      case 8 -> Collections.unmodifiableList(elements);
      default -> elements;
    };
  }

  private static Map<?, ?> filled(Map<Object, Object> map, Map<Object, Object> entries) {
    map.putAll(entries);
    return map;
  }

  private static Collection<?> filled(Collection<Object> collection, List<Object> elements) {
    collection.addAll(elements);
    return collection;
  }

  private Object element(Type type) throws ReflectiveOperationException {
    return rarely() ? new Object[] {null, null, 5, "wrong"}[random.nextInt(4)] : of(type);
  }

  private String text() {
    if (random.nextInt(wild ? 3 : 40) == 0) {
      return ODD_TEXT[random.nextInt(ODD_TEXT.length)];
    }
    return random.nextInt(20) == 0
        ? String.valueOf((char) random.nextInt(random.nextBoolean() ? 256 : 65_536))
        : Integer.toHexString(random.nextInt(1 << random.nextInt(20)));
  }

  private long number() {
    if (rarely()) {
      return random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
    return random.nextInt(4) == 0
        ? random.nextLong() >> random.nextInt(64)
        : random.nextInt(1 << random.nextInt(8));
  }

  private int anyInt() {
    return random.nextInt() >> random.nextInt(32);
  }

  private double amount() {
    return switch (random.nextInt(6)) {
      case 0 -> ODD_DOUBLES[random.nextInt(ODD_DOUBLES.length)];
      case 1 -> Double.longBitsToDouble(random.nextLong());
      case 2 -> random.nextDouble() * number();
      default -> number();
    };
  }

  private long second() {
    return rarely()
        ? random.nextLong() >> (10 + random.nextInt(20))
        : random.nextLong(random.nextBoolean() ? Integer.MAX_VALUE : 253_402_300_800L);
  }

  private int nanos() {
    int unit = (int) Math.pow(10, random.nextInt(10));
    return random.nextInt(1_000_000_000) / unit * unit;
  }

  private boolean rarely() {
    return wild && random.nextInt(14) == 0;
  }
}
