package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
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
import org.junit.jupiter.api.Test;

/** For generated types and values, every way to read gives what the stored bytes decode to. */
class OneValueTest {
  private static final long SEED = Long.getLong("registrar.fuzz.seed", 1);
  private static final int TYPES = Integer.getInteger("registrar.fuzz.values", 250);
  private static final int PUTS = 8;

  private enum Colour {
    RED,
    GREEN
  }

  private record Loose(Object any) {}

  private record Flat(String text, long number, double real, Colour colour, Instant at) {}

  private record Exact(BigDecimal amount, BigInteger count, Optional<Flat> flat) {}

  private record Zoned(ZonedDateTime at) {}

  private record Partly(String text, @JsonIgnore @Nullable String notStored) {}

  private record Listed(List<Flat> list, Set<String> set, Map<String, Long> map) {}

  private record Copied(List<Object> list, Set<String> set, Map<String, Object> map) {
    Copied {
      list = List.copyOf(list);
      set = Set.copyOf(set);
      map = Map.copyOf(map);
    }
  }

  private record Times(
      OffsetDateTime offset,
      Duration span,
      LocalDateTime local,
      Float small,
      Optional<String> note) {}

  private record Frozen(List<Times> list, Set<String> set, Map<String, Exact> map) {
    Frozen {
      list = List.copyOf(list);
      set = Set.copyOf(set);
      map = Map.copyOf(map);
    }
  }

  private record Nested(Optional<List<Exact>> some, Map<String, Copied> more, Partly partly) {}

  private static final List<Class<?>> RECORDS =
      List.of(
          Loose.class,
          Flat.class,
          Exact.class,
          Zoned.class,
          Partly.class,
          Listed.class,
          Copied.class,
          Times.class,
          Frozen.class,
          Nested.class);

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

  /** An embedder's codec that loses something. */
  private record Lowering<V>(Codec<V> json) implements Codec<V> {
    @Override
    public V decode(byte[] bytes) {
      return json.decode(bytes);
    }

    @Override
    public byte[] encode(V value, byte @Nullable [] previous) {
      return new String(json.encode(value, previous), UTF_8).replace("Q", "q").getBytes(UTF_8);
    }
  }

  private final Random random = new Random(SEED);

  @Test
  void theLeaderReadsWhatAFreshDecodingGives() throws ReflectiveOperationException {
    for (int i = 0; i < TYPES; i++) {
      check(pick(RECORDS));
    }
  }

  private <V> void check(Class<V> of) throws ReflectiveOperationException {
    Codec<V> json = JsonCodec.of(of);
    RecordType<V> usual =
        RecordType.of("any", random.nextInt(4) == 0 ? new Lowering<>(json) : json, any -> "a");
    RecordType<V> type = random.nextInt(4) == 0 ? usual.heldAsBytes() : usual;
    RecordIndex<V> index = RecordIndex.of(type, value -> Set.of(describe(value)));
    Records records = Records.EMPTY;
    for (int i = 0; i < PUTS; i++) {
      V value = of.cast(value(TypeFactory.defaultInstance().constructType(of), 0));
      Records next = Records.load(records.stored().toList(), List.of(type));
      Records before = records;
      records = records.with(type, value);
      String put = "seed " + SEED + ": " + describe(value);
      assertThat(records == before).as(put).isEqualTo(next.with(type, value) == next);
      if (random.nextBoolean()) {
        continue; // the next put meets a record that nobody has read
      }
      String fresh = describe(type.codec().decode(records.bytes(type.key("a")).orElseThrow()));
      assertThat(describe(records.get(type, "a").orElseThrow())).as(put).isEqualTo(fresh);
      assertThat(records.all(type).map(OneValueTest::describe)).as(put).containsExactly(fresh);
      assertThat(records.lookUp(index, fresh)).as(put).hasSize(1);
    }
  }

  private Object value(JavaType type, int depth) throws ReflectiveOperationException {
    Class<?> raw = type.getRawClass();
    if (raw == Object.class) {
      return value(anyType(depth), depth + 1);
    } else if (raw == Optional.class) {
      return elements(type.containedType(0), depth).stream().findFirst();
    } else if (raw == List.class) {
      List<Object> list = elements(type.getContentType(), depth);
      return pick(List.of(list, List.copyOf(list), list.stream().toList()));
    } else if (raw == Set.class) {
      List<Object> list = elements(type.getContentType(), depth);
      return pick(List.of(new LinkedHashSet<>(list), Set.copyOf(list)));
    } else if (raw == Map.class) {
      Map<String, Object> map = new HashMap<>();
      elements(type.getContentType(), depth).forEach(one -> map.put(text(), one));
      return pick(List.of(map, Map.copyOf(map), new TreeMap<>(map).descendingMap()));
    } else if (raw.isRecord()) {
      List<@Nullable Object> parts = new ArrayList<>();
      for (RecordComponent part : raw.getRecordComponents()) {
        JavaType of = TypeFactory.defaultInstance().constructType(part.getGenericType());
        boolean absent = raw == Times.class && random.nextInt(8) == 0;
        parts.add(absent ? null : value(of, depth));
      }
      Class<?>[] types =
          Stream.of(raw.getRecordComponents()).map(RecordComponent::getType).toArray(Class[]::new);
      return raw.getDeclaredConstructor(types).newInstance(parts.toArray());
    }
    Instant at = Instant.ofEpochSecond(random.nextInt(), random.nextInt(2));
    return switch (raw.getSimpleName().toLowerCase(Locale.ROOT)) {
      case "string" -> text();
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
      default -> pick(List.of(Colour.RED, Colour.GREEN));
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

  private String text() {
    return pick(List.of("a", "b", "Q", "Aa", "BB", "\u00e9"));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** All that a reader can tell, with the classes and the order that equals overlooks. */
  private static String describe(@Nullable Object value) {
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
    return value.getClass().getSimpleName() + parts.stream().map(OneValueTest::describe).toList();
  }
}
