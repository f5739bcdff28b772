package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonKey;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.registrar.CapturedLog;
import io.registrar.internal.LostFields;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A map is named if a stored key would be written back under another name, and only then. */
class MisreadKeysTest {
  enum State {
    @JsonAlias("STARTED")
    RUNNING,
    @JsonEnumDefaultValue
    UNKNOWN
  }

  enum Renamed {
    @JsonProperty("on")
    ON {},
    @JsonProperty("other")
    @JsonEnumDefaultValue
    OTHER
  }

  enum Coded {
    ONE,
    UNRECOGNIZED;

    @JsonCreator
    static Coded of(String code) {
      return code.equals("1") ? ONE : UNRECOGNIZED;
    }

    @JsonKey
    String code() {
      if (this == UNRECOGNIZED) {
        throw new IllegalStateException("it has no code");
      }
      return "1";
    }
  }

  static final class Padded extends JsonSerializer<Integer> {
    @Override
    public void serialize(Integer key, JsonGenerator json, SerializerProvider unused)
        throws IOException {
      json.writeFieldName("0" + key);
    }
  }

  record Maps(
      Map<State, Integer> states,
      EnumMap<State, Integer> dense,
      Optional<List<Map<String, Map<State, Integer>>>> nested,
      Map<Renamed, Integer> renamed,
      Map<Coded, Integer> coded,
      Map<Integer, Integer> ints,
      Map<Float, Integer> floats,
      Map<Instant, Integer> times,
      @JsonSerialize(keyUsing = Padded.class) Map<Integer, Integer> padded) {}

  private static final JsonCodec<Maps> CODEC = JsonCodec.of(Maps.class);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      states  | {'RUNNING':1,'PAUSED':2} | {'RUNNING':1,'UNKNOWN':2}
      states  | {'UNKNOWN':1,'PAUSED':2} | {}
      states  | {'STARTED':1}            | {'RUNNING':1}
      dense   | {'PAUSED':2}             | {'UNKNOWN':2}
      nested  | [{'a':{'PAUSED':2}}]     | [{'PAUSED':{'RUNNING':2}}]
      renamed | {'off':1}                | {'on':1,'other':2}
      coded   | {'2':1}                  | {'1':1}
      ints    | {'007':1}                | {'-7':1}
      floats  | {'0.3333333333333333':1} | {'0.1':1}
      times   | {'2020-01-01T10:00:00+02:00':1} | {'2020-01-01T10:00:00Z':1}
      """)
  void onlyTheKeyThatChangesIsNoted(String field, String lossy, String fitting) {
    for (int read = 0; read < 2; read++) {
      assertThat(lost(CODEC, json("'" + field + "':" + lossy))).containsExactly(field);
      assertThat(lost(CODEC, json("'" + field + "':" + fitting))).isEmpty();
    }
  }

  @Test
  void keysInTheFormOfTheEmbeddersSerializerAreNotNoted() {
    var module = new SimpleModule("padded").addKeySerializer(Integer.class, new Padded());
    assertThat(lost(CODEC.withModules(module), json("'ints':{'07':1}"))).isEmpty();
    assertThat(lost(CODEC, json("'padded':{'07':1}"))).isEmpty();
  }

  @JsonSerialize(keyUsing = Padded.class)
  static final class PaddedMap extends TreeMap<Integer, Integer> {}

  static final class ToPadded extends StdConverter<Map<Integer, Integer>, PaddedMap> {
    @Override
    public PaddedMap convert(Map<Integer, Integer> plain) {
      PaddedMap padded = new PaddedMap();
      padded.putAll(plain);
      return padded;
    }
  }

  record Hours(Map<Integer, Integer> hours) {}

  static final class ToPaddedHours extends StdConverter<Hours, Map<String, PaddedMap>> {
    @Override
    public Map<String, PaddedMap> convert(Hours plain) {
      return Map.of("hours", new ToPadded().convert(plain.hours()));
    }
  }

  @Test
  void keysOfAMapThatTheEmbedderWritesAreNotNoted() {
    record Wrapper(Map<Integer, Integer> plain) {
      @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
      Wrapper {}

      @JsonValue
      PaddedMap written() {
        return new ToPadded().convert(plain);
      }
    }
    record Forms(
        @JsonSerialize(converter = ToPadded.class) Map<Integer, Integer> converted,
        @JsonSerialize(contentConverter = ToPadded.class) List<Map<Integer, Integer>> elements,
        List<PaddedMap> subclass,
        Wrapper wrapper,
        Hours byModule) {}
    var module =
        new SimpleModule("hours")
            .addSerializer(Hours.class, new StdDelegatingSerializer(new ToPaddedHours()));
    JsonCodec<Forms> codec = JsonCodec.of(Forms.class).withModules(module);
    Map<Integer, Integer> map = Map.of(7, 1);
    var forms =
        new Forms(
            map,
            List.of(map),
            List.of(new ToPadded().convert(map)),
            new Wrapper(map),
            new Hours(map));

    assertThat(lost(codec, codec.encode(forms, null))).isEmpty();
  }

  @Test
  void aFormThatLeavesTheKeysAloneHidesNoLoss() {
    record Wrapper(@JsonValue Map<State, Integer> plain) {
      @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
      Wrapper {}
    }
    record Forms(
        @JsonSerialize(contentUsing = ToStringSerializer.class) Map<State, String> texts,
        Wrapper wrapper) {}
    JsonCodec<Forms> codec = JsonCodec.of(Forms.class);

    assertThat(lost(codec, json("'texts':{'PAUSED':'a'}"))).containsExactly("texts");
    assertThat(lost(codec, json("'wrapper':{'PAUSED':1}"))).hasSize(1);
  }

  @Test
  void laterReadsBuildNoSerializer() {
    AtomicInteger built = new AtomicInteger();
    var counting =
        new BeanSerializerModifier() {
          @Override
          public JsonSerializer<?> modifyKeySerializer(
              SerializationConfig config,
              JavaType type,
              BeanDescription bean,
              JsonSerializer<?> usual) {
            built.incrementAndGet();
            return usual;
          }
        };
    JsonCodec<Maps> codec =
        CODEC.withModules(new SimpleModule("counting").setSerializerModifier(counting));
    byte[] stored = json("'states':{'STARTED':1}");
    codec.decode(stored);
    int atFirst = built.get();

    assertThat(lost(codec, stored)).containsExactly("states");
    assertThat(built).hasValue(atFirst);
  }

  @Test
  void whatATypeHasWrittenIsNeverNoted() {
    record Keys(
        Map<Double, Long> doubles,
        Map<UUID, Long> ids,
        Map<Date, Long> dates,
        Map<OffsetDateTime, Long> offset,
        Map<ZonedDateTime, Long> zoned) {}
    JsonCodec<Keys> codec = JsonCodec.of(Keys.class);
    Random random = new Random(1);
    for (long i = 0; i < 500; i++) {
      Instant at = Instant.ofEpochMilli(random.nextInt() * 500L);
      Keys keys =
          new Keys(
              Map.of(Double.longBitsToDouble(random.nextLong()), i),
              Map.of(new UUID(random.nextLong(), i), i),
              Map.of(Date.from(at), i),
              Map.of(at.atOffset(ZoneOffset.ofHours(random.nextInt(3))), i),
              Map.of(at.atZone(ZoneId.of("Europe/Paris")), i));
      assertThat(lost(codec, codec.encode(keys, null))).as("%s", keys).isEmpty();
    }
  }

  @Test
  void theRecordLoadsWithAWarning() {
    record Tally(String id, Map<State, Integer> jobs) {}
    RecordType<Tally> type = RecordType.json("tally", Tally.class, Tally::id);
    var stored = new StoredRecord(type.key("a"), json("'id':'a','jobs':{'RUNNING':1,'PAUSED':2}"));
    try (var log = new CapturedLog(Misreading.class.getName())) {
      assertThat(Records.load(List.of(stored), List.of(type)).all(type))
          .containsExactly(new Tally("a", Map.of(State.RUNNING, 1, State.UNKNOWN, 2)));
      assertThat(log.lines()).singleElement().asString().contains("tally/a", "field jobs");
    }
  }

  private static Set<String> lost(JsonCodec<?> codec, byte[] stored) {
    Set<String> lost = LostFields.begin();
    codec.decode(stored);
    return lost;
  }

  private static byte[] json(String fields) {
    return ("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8);
  }
}
