package io.registrar.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.registrar.fixture.junit.Relocated;
import io.registrar.internal.LostFields;
import io.registrar.internal.witness.Unreadable;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jackson's classes are told from the application's, whatever their packages are called. */
@Tag("slow")
class RelocatedJacksonTest {
  record Counts(int count, Map<Integer, String> byNumber) {}

  record Secret(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String text) {}

  static final class Findings implements Supplier<Map<String, Object>> {
    @Override
    public Map<String, Object> get() {
      JsonCodec<Counts> counts = JsonCodec.of(Counts.class);
      Set<String> lost = LostFields.begin();
      counts.decode("{\"count\":0.5,\"byNumber\":{\"01\":\"a\"}}".getBytes(UTF_8));
      return Map.of(
          "lost", new TreeSet<>(lost),
          "cause", causeOfFailure(counts),
          "trusted unread", JsonCodec.of(Secret.class).showsEqualityInBytes());
    }

    private static String causeOfFailure(JsonCodec<Counts> counts) {
      try {
        return "read as " + counts.decode("{\"count\":[]}".getBytes(UTF_8));
      } catch (IllegalArgumentException e) {
        return Unreadable.causeOf(e);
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
        .containsEntry("lost", Set.of("byNumber", "count"))
        .containsEntry("cause", "MismatchedInputException at the field count")
        .containsEntry("trusted unread", false);
  }
}
