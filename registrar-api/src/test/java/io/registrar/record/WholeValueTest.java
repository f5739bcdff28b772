package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.registrar.CapturedLog;
import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.record.EqualsTypes.Closed;
import io.registrar.record.EqualsTypes.WithClosed;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * After an acknowledged put, readers get all that was put, or the log has said what they do not
 * get; and it says nothing otherwise. The oracle compares fields, and calls no {@code equals}.
 */
class WholeValueTest {
  private static final long FIRST_SEED = ThisRun.seed(1);
  private static final int SEEDS = ThisRun.cases(400, 4_000);

  private final Map<String, Integer> outcomes = new TreeMap<>();
  private Random random;

  /** The last bean of each type and id in the value that is being drawn, to share it. */
  private final Map<String, Object> drawn = new HashMap<>();

  /** Of the parts drawn, one in so many differs from the usual; 0 for none. */
  private int rarity;

  /** Whether a part may be one that does not read back. */
  private boolean lossy;

  /** A class without {@code equals} is refused if one of its sets comes back in another order. */
  private boolean comparedByJson;

  @Test
  @Search
  void readersGetAllThatWasPutOrTheLogHasSaidSo() throws ReflectiveOperationException {
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      random = new Random(new SplittableRandom(seed).nextLong());
      try (CapturedLog log = new CapturedLog("io.registrar.record")) {
        check("seed-" + seed, EqualsTypes.TOPS.get(random.nextInt(EqualsTypes.TOPS.size())), log);
      }
    }

    assertThat(outcomes).containsOnlyKeys("whole", "warned", "refused");
    assertThat(EqualsTypes.CALLS).hasValue(0);
  }

  private <V> void check(String kind, Class<V> of, CapturedLog log)
      throws ReflectiveOperationException {
    RecordType<V> type = RecordType.json(kind, of, any -> "a");
    Records records = Records.EMPTY;
    comparedByJson = of.getSuperclass() == EqualsTypes.Box.class;
    lossy = false;
    if (random.nextInt(3) > 0) {
      rarity = random.nextInt(2) * 8;
      records = records.with(type, of.cast(draw(TypeFactory.defaultInstance().constructType(of))));
      if (random.nextBoolean()) { // a failover
        type = RecordType.json(kind, of, any -> "a");
        records = Records.load(records.stored().toList(), List.of(type));
      }
    }
    lossy = random.nextBoolean();
    rarity = 2 << random.nextInt(4);
    V value = of.cast(draw(TypeFactory.defaultInstance().constructType(of)));
    String put = describe(value);
    boolean isNew = records.count(kind) == 0;

    try {
      records = records.with(type, value);
    } catch (IllegalArgumentException refusal) {
      assertThat(lossy).as("%s: %s", kind, refusal).isTrue();
      outcomes.merge("refused", 1, Integer::sum);
      return;
    }

    boolean whole = describe(records.get(type, "a").orElseThrow()).equals(put);
    List<String> warnings = log.lines().stream().filter(it -> it.startsWith("WARN")).toList();
    outcomes.merge(whole ? "whole" : "warned", 1, Integer::sum);
    assertThat(warnings.isEmpty()).as("%s: %s, with %s", kind, put, warnings).isEqualTo(whole);
    assertThat(warnings).allMatch(it -> it.contains(kind) && !it.contains("secret"));
    if (isNew) { // a subclass whose own field holds a value is never acknowledged without it
      assertThat(describe(records.get(type, "a").orElseThrow()).contains("account=secret"))
          .as("%s: %s", kind, put)
          .isEqualTo(put.contains("account=secret"));
    }
    if (of == Closed.class || of == WithClosed.class) {
      assertThat(whole).as("%s is stored at every leader", kind).isTrue();
    }
  }

  private boolean rarely() {
    return rarity > 0 && random.nextInt(rarity) == 0;
  }

  private Object draw(JavaType type) throws ReflectiveOperationException {
    drawn.clear();
    return draw(type, "a");
  }

  private Object draw(JavaType type, String id) throws ReflectiveOperationException {
    Class<?> raw = type.getRawClass();
    if (raw == String.class) {
      return id;
    } else if (raw == int.class) {
      return rarely() ? 21 : 12; // the same bytes in another order
    } else if (raw == Optional.class) {
      return Optional.of(draw(type.containedType(0), "a"));
    } else if (raw == Map.class) {
      return Map.of("secret", draw(type.getContentType(), "a"));
    } else if (type.isContainerType()) {
      return several(type);
    } else if (raw.isRecord()) {
      List<Object> parts = new ArrayList<>();
      for (var component : raw.getRecordComponents()) {
        parts.add(
            draw(TypeFactory.defaultInstance().constructType(component.getGenericType()), id));
      }
      return raw.getDeclaredConstructors()[0].newInstance(parts.toArray());
    }
    Object shared = drawn.get(type + id);
    Object bean = shared != null && random.nextBoolean() ? shared : bean(type, id);
    drawn.put(type + id, bean);
    return bean;
  }

  private Object several(JavaType type) throws ReflectiveOperationException {
    List<Object> all =
        new ArrayList<>(
            List.of(draw(type.getContentType(), "a"), draw(type.getContentType(), "b")));
    if (type.hasRawClass(Set.class) && comparedByJson) {
      all.remove(1);
    } else if (type.hasRawClass(Set.class) ? random.nextBoolean() : rarely()) {
      Collections.reverse(all);
    }
    if (type.isArrayType()) {
      return all.toArray((Object[]) Array.newInstance(type.getContentType().getRawClass(), 0));
    }
    return type.hasRawClass(Set.class) ? new LinkedHashSet<>(all) : all;
  }

  private Object bean(JavaType type, String id) throws ReflectiveOperationException {
    Class<?> actual = type.getRawClass();
    List<Class<?>> subclasses = EqualsTypes.SUBCLASSES.get(actual);
    if (subclasses != null && (lossy || actual == EqualsTypes.Typed.class) && rarely()) {
      actual = subclasses.get(random.nextInt(2));
    }
    Object bean = actual.getDeclaredConstructor().newInstance();
    for (Field field : fields(actual)) {
      if (field.getName().equals("locked")) {
        field.set(bean, lossy && rarely());
      } else if (field.getName().equals("account")) {
        field.set(bean, random.nextBoolean() ? "secret" : null);
      } else {
        var bindings = type.findSuperType(field.getDeclaringClass()).getBindings();
        field.set(
            bean,
            draw(
                TypeFactory.defaultInstance().resolveMemberType(field.getGenericType(), bindings),
                id));
      }
    }
    return bean;
  }

  private static List<Field> fields(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type, it -> !it.getName().startsWith("java."), Class::getSuperclass)
        .flatMap(it -> Stream.of(it.getDeclaredFields()))
        .filter(field -> !field.isSynthetic() && field.trySetAccessible())
        .toList();
  }

  private static String describe(@Nullable Object value) throws IllegalAccessException {
    List<String> parts = new ArrayList<>();
    if (value instanceof Optional<?> some) {
      return describe(some.orElse(null));
    } else if (value instanceof Map<?, ?> map) {
      return describe(List.copyOf(map.values()));
    } else if (value instanceof Object[] array) {
      return describe(List.of(array));
    } else if (value instanceof Collection<?> all) {
      for (Object one : all) {
        parts.add(describe(one));
      }
      return (value instanceof Set ? parts.stream().sorted().toList() : parts).toString();
    } else if (value == null || value.getClass().getName().startsWith("java.")) {
      return String.valueOf(value);
    }
    for (Field field : fields(value.getClass())) {
      parts.add(field.getName() + "=" + describe(field.get(value)));
    }
    return value.getClass().getSimpleName() + parts;
  }
}
