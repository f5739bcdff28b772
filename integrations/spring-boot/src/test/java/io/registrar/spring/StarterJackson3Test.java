package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.annotation.JsonSerialize;

/** Records of an application on Boot 4, whose imports are Jackson 3's. */
class StarterJackson3Test {
  record Card(@JsonSerialize String number) {}

  @JsonNaming(SnakeCaseStrategy.class)
  record Wallet(long lastNumber, List<Card> cards) {}

  static final class Masking extends ValueSerializer<String> {
    @Override
    public void serialize(String number, JsonGenerator json, SerializationContext context) {
      json.writeString("****");
    }
  }

  record Masked(@JsonSerialize(using = Masking.class) String number) {}

  record WithBoth(
      @JsonSerialize(using = Masking.class) @com.fasterxml.jackson.databind.annotation.JsonSerialize
          String number) {}

  record Event(String id, JsonNode payload) {}

  @Test
  void aNamingStrategyChangesNothing() {
    assertThat(JsonCodec.of(Wallet.class).encode(new Wallet(1, List.of(new Card("4"))), null))
        .asString(UTF_8)
        .isEqualTo("{\"lastNumber\":1,\"cards\":[{\"number\":\"4\"}]}");
  }

  @Test
  void whatJackson3WouldMaskIsReadButNotStoredInPlainUnasked() {
    RecordType<Masked> masked = RecordType.json("card", Masked.class, any -> "a");
    assertThatThrownBy(() -> Records.EMPTY.with(masked, new Masked("4111")))
        .hasMessageContainingAll("'number'", "Jackson 2's @JsonSerialize")
        .hasMessageNotContaining("4111");

    RecordType<WithBoth> both = RecordType.json("card", WithBoth.class, any -> "a");
    assertThat(Records.EMPTY.with(both, new WithBoth("4111")).get(masked, "a"))
        .contains(new Masked("4111"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"n\":1}", "[1]", "1", "\"a\""})
  void aTreeIsRefusedWithAdviceThatCanBeFollowed(String json) {
    RecordType<Event> type = RecordType.json("event", Event.class, Event::id);
    assertThatThrownBy(
            () -> Records.EMPTY.with(type, new Event("a", new ObjectMapper().readTree(json))))
        .hasMessageContainingAll("payload", "com.fasterxml.jackson.databind.JsonNode");
  }
}
