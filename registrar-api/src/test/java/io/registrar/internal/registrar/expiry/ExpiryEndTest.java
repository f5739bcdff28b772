package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.record.RecordType;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExpiryEndTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  record Lease(String id, Instant renewed) {}

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTermThatIsEndingLeavesWhatIsDueToTheNext(boolean hasGrace) {
    RecordType<Lease> plain =
        RecordType.json("lease", Lease.class, Lease::id)
            .expiring(it -> Optional.of(it.renewed()), MINUTE);
    RecordType<Lease> type = hasGrace ? plain.withGrace(MINUTE) : plain;
    try (TestRegistrar test = TestRegistrar.of(type)) {
      test.apply(
          edit -> {
            edit.put(type, new Lease("worker", edit.now()));
            return true;
          });
      LeadingRegistrar.of(test.registrar()).markEnding();
      test.clock().advance(Duration.ofHours(1));
      assertThat(test.registry().count(type)).isOne();

      test.failOver();
      test.clock().advance(Duration.ofHours(1));
      assertThat(test.registry().count(type)).isZero();
    }
  }
}
