package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.registrar.fixture.junit.Relocated;
import io.registrar.internal.records.failure.DecodingFailure;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jackson's classes are told from the application's, whatever their packages are called. */
@Tag("slow")
class RelocatedJacksonTest {
  record Counts(int count) {}

  record Secret(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String text) {}

  static final class Findings implements Supplier<Map<String, Object>> {
    @Override
    public Map<String, Object> get() {
      JsonCodec<Counts> counts = JsonCodec.of(Counts.class);
      RecordType<Secret> secrets = RecordType.json("secret", Secret.class, any -> "a");
      return Map.of(
          "lost", causeOfFailure(counts, "0.5"),
          "cause", causeOfFailure(counts, "[]"),
          "refusal",
              catchThrowable(() -> Records.EMPTY.with(secrets, new Secret("s"))).getMessage());
    }

    private static String causeOfFailure(JsonCodec<Counts> counts, String count) {
      try {
        return "read as " + counts.decode(("{\"count\":" + count + "}").getBytes(UTF_8));
      } catch (IllegalArgumentException e) {
        return DecodingFailure.causeOf(e);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "com.fasterxml.jackson",
        "com.fasterxml.jackson.",
        "com.fasterxml.jackson.annotation com.fasterxml.jackson.core"
            + " com.fasterxml.jackson.databind com.fasterxml.jackson.datatype"
      })
  void lossesAndFailuresAreJudgedAsEver(String patterns) throws Exception {
    Supplier<Map<String, Object>> program =
        new Relocated(patterns.split(" ")).create(Findings.class);
    assertThat(program.get())
        .containsEntry("lost", "its type cannot hold what is stored in [count]")
        .containsEntry("cause", "MismatchedInputException at the field count")
        .hasEntrySatisfying("refusal", it -> assertThat(it).asString().contains("'text'"));
  }
}
