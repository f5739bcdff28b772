package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.registrar.record.GeneratedTypes.Colour;
import io.registrar.record.GeneratedTypes.Joined;
import io.registrar.record.GeneratedTypes.Times;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws values of the {@link GeneratedTypes}, with collections of several classes and orders. */
final class GeneratedValues {
  private static final List<Class<?>> SCALARS =
      List.of(
          String.class,
          Long.class,
          Double.class,
          BigDecimal.class,
          BigInteger.class,
          Instant.class,
          ZonedDateTime.class,
          Colour.class);

  private final Random random;

  GeneratedValues(Random random) {
    this.random = random;
  }

  Object value(JavaType type, int depth) throws ReflectiveOperationException {
    Class<?> raw = type.getRawClass();
    if (raw == Object.class) {
      return value(anyType(depth), depth + 1);
    } else if (raw == Optional.class) {
      return elements(type.containedType(0), depth).stream().findFirst();
    } else if (raw == List.class) {
      List<Object> list = elements(type.getContentType(), depth);
      if (random.nextInt(40) == 0) {
        return new Joined(list);
      }
      return pick(List.of(list, List.copyOf(list), list.stream().toList()));
    } else if (raw == Set.class) {
      List<Object> list = elements(type.getContentType(), depth);
      return pick(List.of(new LinkedHashSet<>(list), Set.copyOf(list)));
    } else if (raw == Map.class) {
      Map<String, Object> map = new LinkedHashMap<>();
      elements(type.getContentType(), depth).forEach(one -> map.put(text(), one));
      return pick(List.of(map, Map.copyOf(map), new TreeMap<>(map).descendingMap()));
    } else if (raw.isRecord()) {
      List<@Nullable Object> parts = new ArrayList<>();
      for (RecordComponent part : raw.getRecordComponents()) {
        JavaType of = TypeFactory.defaultInstance().constructType(part.getGenericType());
        boolean absent =
            raw == Times.class
                ? random.nextInt(8) == 0
                : part.getName().equals("note") && random.nextBoolean();
        parts.add(absent ? null : part.getName().equals("sparse") ? sparse() : value(of, depth));
      }
      Class<?>[] types =
          Stream.of(raw.getRecordComponents()).map(RecordComponent::getType).toArray(Class[]::new);
      return raw.getDeclaredConstructor(types).newInstance(parts.toArray());
    }
    Instant at = Instant.ofEpochSecond(random.nextInt(), random.nextInt(2));
    return switch (raw.getSimpleName().toLowerCase(Locale.ROOT)) {
      case "string" -> text();
      case "byte[]" -> text().getBytes(UTF_8);
      case "long" -> pick(List.of(6L, 7L, Long.MIN_VALUE));
      case "double" -> pick(List.of(9.99, 1.0, -0.0, 1e10));
      case "bigdecimal" -> BigDecimal.valueOf(random.nextInt(3) * 10L, random.nextInt(5) - 2);
      case "biginteger" -> BigInteger.TWO.pow(random.nextInt(80));
      case "instant" -> at;
      case "offsetdatetime" -> at.atOffset(ZoneOffset.ofTotalSeconds(random.nextInt(3) * 1830));
      case "localdatetime" -> LocalDateTime.ofInstant(at, ZoneOffset.UTC);
      case "duration" -> Duration.ofMillis(random.nextInt(4000) - 2000);
      case "float" -> pick(List.of(-0f, Float.NaN, Float.intBitsToFloat(random.nextInt())));
      case "zoneddatetime" -> at.atZone(ZoneId.of(pick(List.of("Z", "UTC", "Europe/Berlin"))));
      default -> pick(List.of(raw.getEnumConstants()));
    };
  }

  /** A type of any structure, for a component that declares none. */
  private JavaType anyType(int depth) {
    TypeFactory types = TypeFactory.defaultInstance();
    return switch (depth > 2 ? 0 : random.nextInt(5)) {
      case 1 -> types.constructCollectionType(List.class, anyType(depth + 1));
      case 2 -> types.constructCollectionType(Set.class, String.class);
      case 3 -> types.constructMapType(Map.class, String.class, Object.class);
      default -> types.constructType(pick(SCALARS));
    };
  }

  private List<Object> elements(JavaType type, int depth) throws ReflectiveOperationException {
    List<Object> elements = new ArrayList<>();
    for (int left = random.nextInt(4); left > 0; left--) {
      elements.add(value(type, depth + 1));
    }
    return elements;
  }

  private Map<String, @Nullable Long> sparse() {
    return Collections.singletonMap(text(), random.nextBoolean() ? null : 1L);
  }

  private String text() {
    return pick(
        List.of(
            "a",
            "b",
            "Q",
            "Aa",
            "BB",
            "\u00e9",
            "\u4f60\uff0c\u4e16",
            "\u2764\ufe0f \ud83d\ude00"));
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** All that a reader can tell, with the classes and the order that equals overlooks. */
  static String describe(@Nullable Object value) {
    if (value == null) {
      return "null";
    }
    List<@Nullable Object> parts = new ArrayList<>();
    if (value instanceof Optional<?> optional) {
      parts.add(optional.orElse(null));
    } else if (value instanceof Collection<?> some) {
      parts.addAll(some);
    } else if (value instanceof Map<?, ?> map) {
      parts.addAll(map.keySet());
      parts.addAll(map.values());
    } else if (value instanceof byte[] bytes) {
      return Arrays.toString(bytes);
    } else if (value instanceof Record) {
      for (RecordComponent part : value.getClass().getRecordComponents()) {
        try {
          parts.add(part.getAccessor().invoke(value));
        } catch (ReflectiveOperationException e) {
          throw new IllegalStateException("cannot read " + part, e);
        }
      }
    } else {
      return value.getClass().getSimpleName() + " " + value;
    }
    return value.getClass().getSimpleName()
        + parts.stream().map(GeneratedValues::describe).toList();
  }
}
