package io.registrar.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TestRegistrarTest {
  private final TestRegistrar registry = TestRegistrar.of(Build.TYPE);

  record Build(String id, Instant begun) {
    static final RecordType<Build> TYPE = RecordType.json("build", Build.class, Build::id);
  }

  @AfterEach
  void close() {
    registry.close();
  }

  @Test
  void operationsAreTriedOneByOneAtATimeThatTheTestSays() {
    Instant begun = registry.apply(begin("b1")).begun();
    assertThat(registry.refuse(begin("b1")).cause()).isEqualTo(Refusal.Cause.CONFLICT);
    registry.clock().advance(Duration.ofHours(1));
    assertThat(registry.apply(begin("b2")).begun()).isEqualTo(begun.plusSeconds(3600));
    registry.failOver();
    assertThat(registry.registry().all(Build.TYPE).map(Build::id)).containsExactly("b1", "b2");
  }

  @Test
  void unexpectedOutcomeIsAnAssertionError() {
    registry.apply(begin("b1"));
    assertThatThrownBy(() -> registry.apply(begin("b1")))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("it runs already");
    assertThatThrownBy(() -> registry.refuse(begin("b2"))).isInstanceOf(AssertionError.class);
  }

  private static Operation<Build> begin(String id) {
    return edit -> {
      if (edit.get(Build.TYPE, id).isPresent()) {
        throw new Refusal(Refusal.Cause.CONFLICT, "it runs already");
      }
      Build build = new Build(id, edit.now());
      edit.put(Build.TYPE, build);
      return build;
    };
  }
}
