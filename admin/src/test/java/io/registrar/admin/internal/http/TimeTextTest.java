package io.registrar.admin.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2030-01-15T10:00:00Z",
        "2030-01-15t10:00:00z",
        "2030-01-15 11:00:00+01:00",
        "2030-01-15T11:00:00+0100",
        "2030-01-15T11:00+01:00",
        "2030-01-15T11+01:00",
        "2030-01-15 11:00:00+01",
        "2030-01-15 06:30:00 -0330",
        "2030-01-15 10:00 UTC",
        "2030-01-15T10:00Z\r",
        "2030-01-14T24:00:00-10:00",
        "2030-01-15T11:00:30+01:00:30"
      })
  void everySpellingIsTheSameTime(String text) {
    assertThat(read(text)).isEqualTo("2030-01-15T10:00:00Z");
  }

  @Test
  void aFractionMayFollowAComma() {
    assertThat(read("2030-01-15T11:00:00,123456789+01:00"))
        .isEqualTo("2030-01-15T10:00:00.123456789Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2030-01-15T10:00:00", "2030-01-15 10:00", "2030-01-15 10:00:00.5"})
  void aMissingOffsetIsNamed(String text) {
    assertThatThrownBy(() -> read(text)).hasMessageContaining("the offset is missing");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2030-02-30 10:00Z",
        "2030-01-15",
        "2030-01-15 10:00+01:00Z",
        "2030-01-15 10:00+100",
        "2030-01-15 10:00 CST",
        "2030-01-15 10:00+1900"
      })
  void nothingIsGuessed(String text) {
    assertThatThrownBy(() -> read(text)).hasMessageContaining("a time such as");
  }

  private static Instant read(String text) {
    return JsonBody.of(JsonNodeFactory.instance.objectNode().put("time", text), "", List.of("time"))
        .instant("time");
  }
}
