package io.registrar.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TestRegistrarTest {
  @AutoClose private final TestRegistrar registry = TestRegistrar.of(Build.TYPE);

  record Build(String id, Instant begun) {
    static final RecordType<Build> TYPE = RecordType.json("build", Build.class, Build::id);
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
  void whatIsDueHasExpiredWhenTheClockHasAdvanced() {
    RecordType<Build> last =
        RecordType.json("last", Build.class, Build::id)
            .expiring(it -> Optional.of(it.begun()), Duration.ofMinutes(1));
    RecordType<Build> first =
        Build.TYPE
            .expiring(it -> Optional.of(it.begun()), Duration.ofMinutes(1))
            .withGrace(Duration.ofMinutes(2))
            .onExpiry(build -> edit -> put(edit, last, build));
    try (TestRegistrar timed = TestRegistrar.of(first, last)) {
      for (int term = 0; term < 20; term++) {
        timed.apply(edit -> put(edit, first, new Build("b", edit.now())));
        timed.clock().advance(Duration.ofSeconds(119));
        assertThat(timed.registry().count(first)).as("in the grace").isOne();
        timed.clock().advance(Duration.ofSeconds(1));
        assertThat(timed.registry().count(first) + timed.registry().count(last)).isZero();
        timed.failOver();
      }
    }
  }

  @Test
  void theClockMayAdvanceInAnOperationAndAfterTheEnd() {
    Instant before = registry.clock().instant();
    registry.apply(
        edit -> {
          registry.clock().advance(Duration.ofHours(1));
          return true;
        });
    registry.close();
    registry.clock().advance(Duration.ofHours(1));
    assertThat(registry.clock().instant()).isEqualTo(before.plusSeconds(7_200));
  }

  private static Build put(RegistryEdit edit, RecordType<Build> type, Build build) throws Refusal {
    edit.put(type, build);
    return build;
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
