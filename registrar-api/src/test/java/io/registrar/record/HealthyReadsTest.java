package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.ObjectIdGenerators;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.CollectionDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.CollectionType;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.records.failure.LossyReadException;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The search for lossy reads leaves alone what an embedder's type reads as it was meant. */
class HealthyReadsTest {
  record Numbers(float f, double d) {}

  record Stamped(Instant at, int n) {}

  record Annotated(@JsonSerialize(using = WithOffset.class) Instant at) {}

  record Skipping(@JsonSetter(contentNulls = Nulls.SKIP) Set<String> tags) {}

  record Ids(Set<Long> ids) {}

  record Graph(List<Node> nodes) {}

  @JsonIdentityInfo(generator = ObjectIdGenerators.PropertyGenerator.class, property = "id")
  static final class Node {
    public int id;
    public Set<Node> next = Set.of();
  }

  static final class WithOffset extends JsonSerializer<Instant> {
    @Override
    public void serialize(Instant at, JsonGenerator json, SerializerProvider unused)
        throws IOException {
      json.writeString(
          DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(at.atOffset(ZoneOffset.ofHours(2))));
    }
  }

  /** Java prints the shortest digits from version 19 on, as Jackson's fast writer does. */
  @Test
  void numbersThatAnotherVersionOfJavaHasPrinted() {
    JsonCodec<Numbers> codec = JsonCodec.of(Numbers.class);
    assertThat(lost(codec, "{'f':2.2000001E10,'d':2.82879384806159008E17}")).isEmpty();
    assertThat(lost(codec, "{'f':2.9E-44,'d':9.9E-324}")).isEmpty();
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      String f = NumberOutput.toString(random.nextFloat() * 1e12f, true);
      String d = NumberOutput.toString(random.nextDouble() * 1e19, true);
      assertThat(lost(codec, "{'f':" + f + ",'d':" + d + "}")).as("%s, %s", f, d).isEmpty();
    }
  }

  @Test
  void timesInTheFormOfTheEmbeddersSerializer() {
    JsonCodec<Stamped> codec =
        JsonCodec.of(Stamped.class)
            .withModules(new SimpleModule("offset").addSerializer(Instant.class, new WithOffset()));
    String stored = "{'at':'2020-01-01T10:00:00+02:00','n':0.5}";
    assertThat(lost(codec, stored)).containsExactly("n");
    assertThat(lost(JsonCodec.of(Annotated.class), stored)).isEmpty();
  }

  @Test
  void aSetOfObjectsThatDifferedOnlyInWhatWasNotStored() {
    record Seat(String row, @JsonIgnore int number) {}
    record Seats(Set<Seat> seats) {}
    JsonCodec<Seats> codec = JsonCodec.of(Seats.class);
    assertThat(lost(codec, "{'seats':[{'row':'a'},{'row':'a'}]}")).isEmpty();
    assertThat(lost(codec, "{'seats':[{'row':'a','new':1},{'row':'a','new':2}]}")).isEmpty();
    Seats twins = new Seats(Set.of(new Seat("a", 1), new Seat("a", 2)));
    assertThatThrownBy(() -> Records.EMPTY.with(RecordType.of("seats", codec, any -> "a"), twins))
        .hasMessageContaining("'seats' of Seats would not come back");
  }

  @Test
  void aSetThatSkipsNulls() {
    assertThat(lost(JsonCodec.of(Skipping.class), "{'tags':['a',null]}")).isEmpty();
  }

  @Test
  void aSetThatIsFilledOnceItsReferencesAreKnown() {
    String stored = "{'nodes':[{'id':1,'next':[2]},{'id':2,'next':[]}]}";
    assertThat(lost(JsonCodec.of(Graph.class), stored)).isEmpty();
  }

  @Test
  void aModuleIsGivenJacksonsOwnDeserializerToModify() {
    List<JsonDeserializer<?>> given = new ArrayList<>();
    SimpleModule module = new SimpleModule("modifying");
    module.setDeserializerModifier(
        new BeanDeserializerModifier() {
          private static final long serialVersionUID = 1L;

          @Override
          public JsonDeserializer<?> modifyCollectionDeserializer(
              DeserializationConfig config,
              CollectionType type,
              BeanDescription bean,
              JsonDeserializer<?> usual) {
            given.add(usual);
            return usual;
          }
        });
    assertThat(lost(JsonCodec.of(Ids.class).withModules(module), "{'ids':[1,1]}"))
        .containsExactly("ids");
    assertThat(given).isNotEmpty().hasOnlyElementsOfType(CollectionDeserializer.class);
  }

  /** The field that makes this JSON unreadable, if there is one. */
  static Set<String> lost(JsonCodec<?> codec, String json) {
    try {
      codec.decode(json.replace('\'', '"').getBytes(UTF_8));
      return Set.of();
    } catch (IllegalArgumentException e) {
      String why = Causes.find(e, LossyReadException.class).orElseThrow(() -> e).getMessage();
      return Set.of(why.substring(why.indexOf('[') + 1, why.length() - 1));
    }
  }
}
