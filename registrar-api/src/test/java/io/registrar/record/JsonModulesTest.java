package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.datatype.jsr310.ser.LocalDateSerializer;
import io.registrar.CapturedLog;
import io.registrar.RequestKey;
import io.registrar.spi.StoredRecord;
import io.registrar.testing.TestRegistrar;
import java.io.IOException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JsonModulesTest {
  /** Jackson cannot construct it unaided, like a data class of Kotlin. */
  static final class Host {
    public final String name;
    public final int port;

    Host(String name, int port) {
      this.name = name;
      this.port = port;
    }
  }

  abstract static class HostCreator {
    @JsonCreator
    HostCreator(@JsonProperty("name") String name, @JsonProperty("port") int port) {}
  }

  private record Job(String id, @Nullable Integer retries) {}

  /** Supplies a default, and knows no number above 9. */
  private static final class Digit extends JsonDeserializer<Integer> {
    @Override
    public Integer deserialize(JsonParser json, DeserializationContext context) throws IOException {
      return Math.min(9, json.getIntValue());
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) {
      return 3;
    }
  }

  private static final JsonCodec<Host> USUAL = JsonCodec.of(Host.class);
  private static final RecordType<Host> HOST =
      RecordType.of(
          "host",
          USUAL
              .withModules(new SimpleModule("a").setMixInAnnotation(Host.class, HostCreator.class))
              .withModules(
                  new SimpleModule("b").addSerializer(String.class, ToStringSerializer.instance)),
          host -> "a");

  @Test
  void aModuleServesOnlyTheCodecThatAsksForIt() {
    Host host = new Host("h", 1);
    assertThat(Records.EMPTY.with(HOST, host).get(HOST, "a").orElseThrow().port).isOne();
    assertThatThrownBy(() -> Records.EMPTY.with(RecordType.of("host", USUAL, any -> "a"), host))
        .hasMessageContaining("could not be read back");
  }

  @Test
  void unknownFieldsSurviveAndTextIsStillChecked() {
    byte[] later = "{\"name\":\"h\",\"port\":1,\"zone\":\"z\"}".getBytes(UTF_8);
    Records records = Records.load(List.of(new StoredRecord(HOST.key("a"), later)), List.of(HOST));
    assertThat(records.with(HOST, new Host("h", 2)).bytes(HOST.key("a")).orElseThrow())
        .asString(UTF_8)
        .isEqualTo("{\"name\":\"h\",\"port\":2,\"zone\":\"z\"}");
    assertThatThrownBy(() -> records.with(HOST, new Host("\0", 2))).hasMessageContaining("U+0000");
  }

  @Test
  void whatAModuleLosesIsRefusedAlsoAfterTheFirstValue() {
    SimpleModule digits = new SimpleModule("digits").addDeserializer(Integer.class, new Digit());
    RecordType<Job> type =
        RecordType.of("job", JsonCodec.of(Job.class).withModules(digits), Job::id);
    Records records = Records.EMPTY.with(type, new Job("a", 1));
    assertThatThrownBy(() -> records.with(type, new Job("a", 10)))
        .hasMessageContaining("'retries' of Job would not come back");
    assertThatThrownBy(() -> records.with(type, new Job("a", null)))
        .hasMessageContainingAll("is null", "@JsonInclude(ALWAYS)");
  }

  private record Money(long cents) {}

  private record Invoice(String id, Money total, String note) {}

  @Test
  void aDeserializerMayReadATreeButNothingMayFollowTheValue() {
    JsonDeserializer<Money> tree =
        new JsonDeserializer<>() {
          @Override
          public Money deserialize(JsonParser json, DeserializationContext context)
              throws IOException {
            JsonNode node = json.getCodec().readTree(json);
            return new Money(node.get("cents").asLong());
          }
        };
    JsonCodec<Invoice> codec =
        JsonCodec.of(Invoice.class)
            .withModules(new SimpleModule("money").addDeserializer(Money.class, tree));
    Invoice invoice = new Invoice("a", new Money(999), "n");
    byte[] bytes = codec.encode(invoice, null);

    assertThat(codec.decode(bytes)).isEqualTo(invoice);
    assertThatThrownBy(() -> codec.decode((new String(bytes, UTF_8) + " {}").getBytes(UTF_8)))
        .hasMessageContaining("Trailing token");
  }

  private record Day(LocalDate date) {}

  @Test
  void aCustomisedTimeModuleHasNoEffectAndGetsAWarning() {
    JavaTimeModule custom = new JavaTimeModule();
    custom.addSerializer(new LocalDateSerializer(DateTimeFormatter.BASIC_ISO_DATE));
    try (var log = new CapturedLog(JsonCodec.class.getName())) {
      JsonCodec<Day> codec = JsonCodec.of(Day.class).withModules(custom, new SimpleModule("other"));

      assertThat(codec.encode(new Day(LocalDate.of(2026, 1, 2)), null))
          .asString(UTF_8)
          .contains("2026-01-02");
      assertThat(log.lines())
          .singleElement()
          .asString()
          .contains("jsr310", "has no effect", "SimpleModule");
    }
  }

  @Test
  void aTypeWithModulesCanBeTheResultOfAKeyedRequest() throws Exception {
    RequestKey key = RequestKey.of("user", "key", "");
    try (TestRegistrar registry = TestRegistrar.of(HOST)) {
      assertThat(registry.perform(key.once(HOST, edit -> new Host("h", 1))).result().port).isOne();
      assertThat(registry.perform(key.once(HOST, edit -> new Host("h", 2))).result().port).isOne();
    }
  }
}
