package io.registrar.internal.records.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.internal.base.message.Causes;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Neither the message nor the stack trace of an unreadable record has a part of its value. */
class DecodingFailureTest {
  record Stored(String name, String token, Map<String, String> tokens) {}

  record Numbered(String name, int token) {}

  record Chosen(String name, Thread.State token) {}

  record Keyed(String name, Map<Integer, String> tokens) {}

  record Nested(String name, Map<String, Integer> tokens) {}

  record Checked(String name, String token) {
    Checked {
      throw new IllegalArgumentException("no token: " + token);
    }
  }

  static Stream<RecordType<?>> readers() {
    return Stream.of(
        RecordType.json("account", Numbered.class, Numbered::name),
        RecordType.json("account", Chosen.class, Chosen::name),
        RecordType.json("account", Keyed.class, Keyed::name),
        RecordType.json("account", Nested.class, Nested::name),
        RecordType.json("account", Checked.class, Checked::name),
        RecordType.json("account", Stored.class, Stored::token));
  }

  @ParameterizedTest
  @MethodSource("readers")
  void theRecordIsNamedAndNotQuoted(RecordType<?> reader) {
    Records records =
        Records.EMPTY.with(
            RecordType.json("account", Stored.class, Stored::name),
            new Stored("ada", "secret-1", Map.of("secret-2", "secret-3")));

    Throwable failure = catchThrowable(() -> records.get(reader, "ada"));

    assertThat(failure).hasMessageStartingWith("the record account/ada cannot be read: ");
    assertThat(Causes.of(failure).map(Throwable::toString)).noneMatch(it -> it.contains("secret"));
  }
}
