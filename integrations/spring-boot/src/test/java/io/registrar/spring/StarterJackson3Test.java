package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.annotation.JsonSerialize;

/** Records of an application on Boot 4, whose imports are Jackson 3's. */
class StarterJackson3Test {
  record Card(@JsonSerialize String number) {}

  @JsonNaming(SnakeCaseStrategy.class)
  record Wallet(long lastNumber, List<Card> cards) {}

  @JsonNaming
  @com.fasterxml.jackson.databind.annotation.JsonNaming
  record WithBoth(long lastNumber) {}

  record Event(String id, JsonNode payload) {}

  @Test
  void anIgnoredAnnotationIsLoggedOnceAndChangesNothing() {
    var log = new ListAppender<ILoggingEvent>();
    Logger logger = (Logger) LoggerFactory.getLogger("io.registrar.record");
    log.start();
    logger.addAppender(log);
    JsonCodec.of(Wallet.class);
    JsonCodec.of(WithBoth.class);
    assertThat(JsonCodec.of(Wallet.class).encode(new Wallet(1, List.of()), null))
        .asString(UTF_8)
        .contains("lastNumber");
    logger.detachAppender(log);
    assertThat(log.list.toString())
        .containsOnlyOnce("@JsonNaming in " + Wallet.class.getName())
        .containsOnlyOnce("@JsonSerialize in " + Card.class.getName())
        .doesNotContain("WithBoth");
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
