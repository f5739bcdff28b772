package io.registrar.record;

import static io.registrar.record.GeneratedValues.describe;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.record.GeneratedTypes.Binary;
import io.registrar.record.GeneratedTypes.Flat;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * If a put is acknowledged, its bytes decode afresh to a value with the same id, and that is what
 * every way to read gives. Each seed draws a type, its constructor's rule, its id and its codec,
 * and puts many values.
 */
class OneValueTest {
  private static final long FIRST_SEED = ThisRun.seed(1);
  private static final int SEEDS = ThisRun.cases(30, 600);
  private static final int PUTS = 12;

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

  /** Reads a number as a tree, as many modules do, and knows none above 6. */
  private static final class TreeReading extends JsonDeserializer<Long> {
    @Override
    public Long deserialize(JsonParser json, DeserializationContext context) throws IOException {
      JsonNode number = json.getCodec().readTree(json);
      return Math.min(6, number.asLong());
    }
  }

  private record Drawn<V>(Class<V> of, Codec<V> codec, Function<V, String> id, boolean asBytes) {
    /** A type that has seen no value yet, as in another process. */
    RecordType<V> fresh() {
      RecordType<V> type = RecordType.of("any", codec, id);
      return asBytes ? type.heldAsBytes() : type;
    }
  }

  private final Map<Class<?>, Codec<?>> withModule = new HashMap<>();
  private Random random;
  private GeneratedValues values;
  private int acknowledged;
  private int refused;

  @Test
  @Search
  void whatIsAcknowledgedReadsBackAsTheLeaderShowsIt() throws ReflectiveOperationException {
    Map<String, String> firstOfEachKind = new TreeMap<>();
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      random = new Random(new SplittableRandom(seed).nextLong());
      values = new GeneratedValues(random);
      Class<?> type = values.pick(GeneratedTypes.RECORDS);
      ConstructorRule.CURRENT.set(values.pick(List.of(ConstructorRule.values())));
      try {
        check(draw(type));
      } catch (AssertionError | IllegalArgumentException e) {
        String kind = type.getSimpleName() + ", " + ConstructorRule.CURRENT.get();
        firstOfEachKind.putIfAbsent(kind, "seed " + seed + ": " + e.getMessage());
      } finally {
        ConstructorRule.CURRENT.remove();
      }
    }

    assertThat(firstOfEachKind).isEmpty();
    assertThat(refused).as("refusals").isPositive().isLessThan(acknowledged);
  }

  private <V> Drawn<V> draw(Class<V> of) {
    Codec<V> codec =
        switch (random.nextInt(8)) {
          case 0, 1 -> new Lowering<>(JsonCodec.of(of));
          case 2 -> withModule(of);
          default -> JsonCodec.of(of);
        };
    Function<V, String> id = random.nextInt(3) == 0 ? OneValueTest::joinedId : any -> "a";
    return new Drawn<>(of, codec, id, random.nextInt(4) == 0);
  }

  /** Kept, because each has a mapper of its own. */
  @SuppressWarnings("unchecked") // stored under its class
  private <V> Codec<V> withModule(Class<V> of) {
    SimpleModule module = new SimpleModule("trees").addDeserializer(Long.class, new TreeReading());
    return (Codec<V>) withModule.computeIfAbsent(of, any -> JsonCodec.of(of).withModules(module));
  }

  /** Derived from all components, in the order in which their collections iterate. */
  private static String joinedId(Object value) {
    // The text of an array is its identity, which differs in each process.
    String text = value instanceof Binary ? describe(value) : value.toString();
    return Integer.toHexString(text.hashCode());
  }

  private <V> void check(Drawn<V> drawn) throws ReflectiveOperationException {
    RecordType<V> type = drawn.fresh();
    RecordIndex<V> index = RecordIndex.of(type, value -> Set.of(describe(value)));
    Records records = Records.EMPTY;
    for (int i = 0; i < PUTS; i++) {
      Optional<V> value = draw(drawn);
      if (value.isEmpty()) {
        continue;
      }
      Optional<Records> after = put(records, type, value.get());
      String put = describe(value.get());
      RecordType<V> elsewhere = drawn.fresh();
      Records loaded = Records.load(records.stored().toList(), List.of(elsewhere));
      Optional<Records> afterFailover = put(loaded, elsewhere, value.get());
      if (after.isPresent()) {
        RecordKey key = type.keyOf(value.get());
        byte[] bytes = after.get().bytes(key).orElseThrow();
        Records fresh = Records.load(after.get().stored().toList(), List.of(drawn.fresh()));
        String expected = describe(type.codec().decode(bytes));
        assertThat(fresh.count("any")).isEqualTo(after.get().count("any"));
        // Otherwise the next put meets a record that nobody has read.
        if (random.nextBoolean()) {
          assertThat(describe(after.get().get(type, key.id()).orElseThrow()))
              .as(put)
              .isEqualTo(expected);
          assertThat(after.get().all(type).map(GeneratedValues::describe))
              .as(put)
              .contains(expected);
          assertThat(after.get().lookUp(index, expected)).as(put).isNotEmpty();
        }
      }
      assertThat(afterFailover.isPresent())
          .as("as a process's first put: %s", put)
          .isEqualTo(after.isPresent());
      if (after.isPresent() && hasOneSpelling(type, value.get())) {
        RecordKey key = type.keyOf(value.get());
        assertThat(afterFailover.get().get(elsewhere, key.id()).map(GeneratedValues::describe))
            .as("after a failover: %s", put)
            .contains(describe(type.codec().decode(after.get().bytes(key).orElseThrow())));
        String replaced = records.bytes(key).map(it -> new String(it, UTF_8)).orElse("nothing");
        String stored = new String(after.get().bytes(key).orElseThrow(), UTF_8);
        // A -0.0 that is declared as Object reads as a BigDecimal, whose zero has no sign.
        boolean onlySignOfZero =
            put.contains("BigDecimal 0.0")
                && !replaced.equals(stored)
                && replaced.replaceAll("-0\\.0\\b", "0.0").equals(stored);
        if (!onlySignOfZero) {
          assertThat(afterFailover.get() == loaded)
              .as("unchanged: %s over %s", put, replaced)
              .isEqualTo(after.get() == records);
        }
      }
      records = after.orElse(records);
    }
  }

  /**
   * A next leader keeps the stored form of what it reads as the same: a {@code Double} that is
   * declared as {@code Object}, and a field that an embedder's codec writes but does not read, or
   * spells otherwise.
   */
  private static <V> boolean hasOneSpelling(RecordType<V> type, V value) {
    String text = value.toString();
    boolean looseDouble = describe(value).contains("Double") && !(value instanceof Flat);
    return !looseDouble
        && !(type.codec() instanceof Lowering
            && (text.contains("note=") || value instanceof Binary));
  }

  /** Empty if the type's own constructor rejects what was drawn. */
  private <V> Optional<V> draw(Drawn<V> drawn) throws ReflectiveOperationException {
    try {
      return Optional.of(
          drawn
              .of()
              .cast(values.value(TypeFactory.defaultInstance().constructType(drawn.of()), 0)));
    } catch (InvocationTargetException rejected) {
      return Optional.empty();
    }
  }

  /** Empty if the put is refused. */
  private <V> Optional<Records> put(Records records, RecordType<V> type, V value) {
    try {
      Records after = records.with(type, value);
      acknowledged++;
      return Optional.of(after);
    } catch (IllegalArgumentException refusal) {
      refused++;
      // This type has nothing that could be lost, whatever its text.
      assertThat(value instanceof Flat && type.codec() instanceof JsonCodec)
          .as(refusal.getMessage())
          .isFalse();
      return Optional.empty();
    }
  }
}
