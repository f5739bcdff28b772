package io.registrar.internal.registrar.witness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.record.JsonCodec;
import java.time.DayOfWeek;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingClassTest {
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  interface Named {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
  interface Classed {}

  record Job(Named named, Classed classed, Class<?> type, DayOfWeek day) {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      {'named':{'@type':'fax','to':'secret'}} | no subtype 'fax' of io.registrar
      {'named':{'@type':'a secret'}}          | no subtype of that name
      {'named':{'to':'secret'}}               | names no subtype of io.registrar
      {'classed':{'@class':'jobs.Fax'}}       | no subtype 'jobs.Fax' of
      {'type':'jobs.Fax'}                     | no class 'jobs.Fax'
      {'day':'secret'}                        | java.time.DayOfWeek has no such constant
      """)
  void theCauseNamesTheClassButNoOtherValue(String json, String cause) {
    assertThatThrownBy(
            () -> JsonCodec.of(Job.class).decode(json.replace('\'', '"').getBytes(UTF_8)))
        .extracting(DecodingFailure::causeOf)
        .asString()
        .contains(cause)
        .doesNotContain("secret");
  }
}
