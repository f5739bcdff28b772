package io.registrar.record.internal.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The definition of what {@code JsonCodec} reads and writes, for any class and any text. */
public final class JacksonCodec<V> {
  /** Only the storage limits the length of strings and names. */
  private static final StreamReadConstraints ANY_LENGTH =
      StreamReadConstraints.builder()
          .maxStringLength(Integer.MAX_VALUE)
          .maxNameLength(Integer.MAX_VALUE)
          .build();

  /** 70 names with one hash: a margin for a reader whose table has another seed. */
  private static final byte[] COLLIDING =
      IntStream.range(256, 512)
          .filter(bits -> Integer.bitCount(bits) == 5)
          .mapToObj(bits -> Integer.toBinaryString(bits).replace("0", "aaaa").replace("1", "bbbb"))
          .collect(Collectors.joining("\":0,\"a-margin", "{\"a-margin", "\":0}"))
          .getBytes(StandardCharsets.UTF_8);

  static final ObjectMapper MAPPER = strict();
  private static final ObjectMapper LISTING =
      MAPPER.copy().registerModule(FieldAliases.listing(MAPPER));

  private final ObjectReader reader;
  private final ObjectWriter writer;
  private final ObjectWriter listing;
  private final RoundTripCheck roundTripCheck;

  public JacksonCodec(Class<V> type) {
    reader = MAPPER.readerFor(type);
    writer = MAPPER.writerFor(type);
    listing = LISTING.writerFor(type);
    roundTripCheck = new RoundTripCheck(type);
  }

  public V decode(byte[] bytes) {
    try {
      V value = reader.readValue(bytes);
      if (value == null) {
        throw new IllegalArgumentException("null is not a record");
      }
      return value;
    } catch (IOException e) {
      throw new IllegalArgumentException(explain(e), e);
    }
  }

  public byte[] encode(V value, byte @Nullable [] previous) {
    try {
      byte[] known = writer.writeValueAsBytes(value);
      return previous == null ? known : keepUnknown(known, previous);
    } catch (IOException e) {
      throw new IllegalArgumentException(explain(e), e);
    }
  }

  /**
   * As {@link #encode}, for a value that is encoded already.
   *
   * @param known its encoding without previous bytes
   */
  public byte[] keepUnknown(byte[] known, byte[] previous) {
    try {
      byte[] knownBefore = listing.writeValueAsBytes(reader.readValue(previous));
      if (Arrays.equals(knownBefore, previous)) {
        return known;
      }
      JsonNode before = MAPPER.readTree(previous);
      JsonNode read = MAPPER.readTree(knownBefore);
      FieldAliases.resolve(before, read);
      return MAPPER.writeValueAsBytes(UnknownFields.keep(MAPPER.readTree(known), before, read));
    } catch (IOException e) {
      throw new IllegalArgumentException(explain(e), e);
    }
  }

  /**
   * Decodes the bytes and compares the result with the value.
   *
   * @throws IllegalArgumentException if it cannot be read, or a component would be lost; the
   *     message names it, and what to do
   */
  public V requireRoundTrip(V value, byte[] bytes) {
    V back;
    try {
      back = reader.readValue(bytes);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(roundTripCheck.explain(e), e);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    roundTripCheck.requireSame(value, back);
    return back;
  }

  /** Refuses what trips the guard against colliding names, which earlier releases read with. */
  public static void requireFewCollisions(byte[] json) {
    // A factory remembers names, and one record must not get another refused.
    JsonFactory guarded = JsonFactory.builder().streamReadConstraints(ANY_LENGTH).build();
    try {
      for (byte[] text : new byte[][] {COLLIDING, json}) {
        try (JsonParser parser = guarded.createParser(text)) {
          parser.nextToken();
          parser.skipChildren();
        }
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "hundreds of its names have the same hash, so a rollback could not read it; use fewer",
          e);
    }
  }

  /** A sentence without the source text: where in the value, and what is wrong there. */
  static String explain(IOException failure) {
    if (!(failure instanceof JsonProcessingException e)) {
      return String.valueOf(failure.getMessage());
    }
    String what =
        e instanceof ValueInstantiationException && e.getCause() != null
            ? String.valueOf(e.getCause().getMessage())
            : e.getOriginalMessage();
    if (e instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()) {
      return mapping.getPath().stream().map(JacksonCodec::step).collect(Collectors.joining("."))
          + ": "
          + what;
    }
    return what;
  }

  private static String step(JsonMappingException.Reference reference) {
    return reference.getFieldName() != null
        ? reference.getFieldName()
        : "[" + reference.getIndex() + "]";
  }

  private static ObjectMapper strict() {
    // The guard counts the names of all records together, so it would refuse what was stored.
    JsonFactory factory =
        JsonFactory.builder()
            .streamReadConstraints(ANY_LENGTH)
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();
    ObjectMapper mapper =
        JsonMapper.builder(factory)
            .addModule(new JavaTimeModule())
            .addModule(new Jdk8Module())
            .addModule(new StorableText())
            .addModule(FieldAliases.reading())
            .defaultPropertyInclusion(
                JsonInclude.Value.construct(
                    JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            // Only a record's components are stored, not derived properties.
            .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
            .build();
    mapper
        .configOverride(OffsetDateTime.class)
        .setFormat(
            JsonFormat.Value.empty()
                .withoutFeature(JsonFormat.Feature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE));
    mapper
        .coercionConfigFor(LogicalType.Textual)
        .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
        .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
        .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail);
    return mapper;
  }
}
