package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeInfo.As;
import com.fasterxml.jackson.annotation.JsonTypeInfo.Id;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An unknown field stays with its variant, wherever the type's id is written. */
class VariantFieldsTest {
  @JsonSubTypes({@JsonSubTypes.Type(Held.class), @JsonSubTypes.Type(Ended.class)})
  interface Phase {}

  record Held(String by) implements Phase {}

  record Ended(String by) implements Phase {}

  @JsonTypeInfo(use = Id.DEDUCTION)
  @JsonSubTypes({@JsonSubTypes.Type(Left.class), @JsonSubTypes.Type(Right.class)})
  interface Side {}

  record Left(String by, int left) implements Side {}

  record Right(String by, int right) implements Side {}

  record Property(@JsonTypeInfo(use = Id.NAME, property = "is") Phase phase) {}

  record InArray(@JsonTypeInfo(use = Id.NAME, include = As.WRAPPER_ARRAY) Phase phase) {}

  record InObject(@JsonTypeInfo(use = Id.NAME, include = As.WRAPPER_OBJECT) Phase phase) {}

  record Beside(
      @JsonTypeInfo(use = Id.NAME, include = As.EXTERNAL_PROPERTY, property = "is") Phase phase) {}

  record Listed(@JsonTypeInfo(use = Id.NAME) List<Phase> phases) {}

  record Mapped(@JsonTypeInfo(use = Id.NAME) Map<String, Phase> phases) {}

  record Deduced(Side side) {}

  static final class AsBytes extends JsonSerializer<String> {
    @Override
    public void serialize(String text, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      byte[] bytes = text.getBytes(UTF_8);
      json.writeUTF8String(bytes, 0, bytes.length);
    }
  }

  record Raw(@JsonSerialize(using = AsBytes.class) String text) {}

  record Place<V>(Class<V> of, Function<Phase, V> holding) {
    String rewritten(Phase next) {
      JsonCodec<V> codec = JsonCodec.of(of);
      String known = new String(codec.encode(holding.apply(new Held("ann")), null), UTF_8);
      byte[] stored = known.replace("\"ann\"", "\"ann\",\"reason\":\"unpaid\"").getBytes(UTF_8);
      return new String(codec.encode(holding.apply(next), stored), UTF_8);
    }
  }

  static Stream<Place<?>> places() {
    return Stream.of(
        new Place<>(Property.class, Property::new),
        new Place<>(InArray.class, InArray::new),
        new Place<>(InObject.class, InObject::new),
        new Place<>(Beside.class, Beside::new),
        new Place<>(Listed.class, it -> new Listed(List.of(it))),
        new Place<>(Mapped.class, it -> new Mapped(Map.of("a/~b", it))),
        new Place<>(Deduced.class, it -> new Deduced(side(it))),
        new Place<>(Side.class, VariantFieldsTest::side));
  }

  private static Side side(Phase phase) {
    return phase instanceof Held held ? new Left(held.by(), 1) : new Right("ann", 1);
  }

  @Test
  void itIsKeptBesideASerializerThatWritesBytes() {
    byte[] stored = "{\"text\":\"old\",\"extra\":1}".getBytes(UTF_8);

    assertThat(JsonCodec.of(Raw.class).encode(new Raw("new"), stored))
        .asString(UTF_8)
        .contains("\"text\":\"new\"", "\"extra\":1");
  }

  @ParameterizedTest
  @MethodSource("places")
  void itIsKeptOnlyWhileTheSubtypeStays(Place<?> place) {
    assertThat(place.rewritten(new Held("bob"))).contains("bob", "unpaid");
    assertThat(place.rewritten(new Ended("ann"))).doesNotContain("unpaid");
  }
}
