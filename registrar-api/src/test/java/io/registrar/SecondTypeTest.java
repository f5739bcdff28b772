package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.RecordType;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Another type than the registered one harms neither the records of its kind nor their readers. */
class SecondTypeTest {
  record Build(String id, int number, String owner) {}

  record Summary(String id, int number) {}

  record Worded(String id, String number) {}

  record Lease(String id, Instant renewed) {}

  private static final RecordType<Build> BUILD = RecordType.json("build", Build.class, Build::id);
  private static final RecordType<Summary> SUMMARY =
      RecordType.json("build", Summary.class, Summary::id);
  private static final RecordType<Lease> LASTING = RecordType.json("lease", Lease.class, Lease::id);
  private static final RecordType<Lease> EXPIRING =
      LASTING.expiring(it -> Optional.of(it.renewed), Duration.ofSeconds(5));
  private static final Lease LEASE = new Lease("a", Instant.EPOCH);

  @Test
  void aPutThatTheRegisteredTypeCouldNotReadIsRefused() {
    try (TestRegistrar registry = TestRegistrar.of(BUILD)) {
      assertRefused(
          put(
              registry,
              RecordType.json("build", Worded.class, Worded::id),
              new Worded("a", "secret")),
          "another type");
      assertRefused(
          put(
              registry,
              RecordType.json("build", Summary.class, it -> it.id + it.number),
              new Summary("a", 1)),
          "same id");
      assertRefused(
          put(registry, RecordType.json("quota", Summary.class, Summary::id), new Summary("a", 1)),
          "another kind");
      registry.failOver();
      assertThat(registry.registry().count(BUILD)).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPutKeepsTheFieldsThatItsTypeLacksAndEachReaderGetsItsOwnClass(boolean registered) {
    try (TestRegistrar registry = registered ? TestRegistrar.of(BUILD) : TestRegistrar.of()) {
      put(registry, BUILD, new Build("a", 1, "ann"));
      assertThat(registry.registry().get(SUMMARY, "a")).contains(new Summary("a", 1));
      assertThat(put(registry, SUMMARY, new Summary("a", 1))).isInstanceOf(Outcome.Unchanged.class);
      assertThat(put(registry, SUMMARY, new Summary("a", 2))).isInstanceOf(Outcome.Applied.class);
      for (int term = 0; term < 2; term++) {
        assertThat(registry.registry().all(SUMMARY)).containsExactly(new Summary("a", 2));
        assertThat(registry.registry().get(BUILD, "a")).contains(new Build("a", 2, "ann"));
        assertThat(registry.registry().get(SUMMARY, "a")).contains(new Summary("a", 2));
        registry.failOver();
      }
    }
  }

  @Test
  void theRegisteredTypesReadersStillShareOneValue() {
    try (TestRegistrar registry = TestRegistrar.of(BUILD)) {
      put(registry, SUMMARY, new Summary("a", 1));
      assertThat(registry.registry().all(SUMMARY)).hasSize(1);
      assertThat(registry.registry().all(BUILD).toList().get(0))
          .isSameAs(registry.registry().all(BUILD).toList().get(0));
    }
  }

  @Test
  void anExpiringTypeNeedsARegisteredOneThatExpires() {
    try (TestRegistrar none = TestRegistrar.of();
        TestRegistrar lasting = TestRegistrar.of(LASTING);
        TestRegistrar expiring = TestRegistrar.of(EXPIRING)) {
      assertRefused(put(none, EXPIRING, LEASE), "types(...)");
      assertRefused(put(lasting, EXPIRING, LEASE), "never expire");
      assertThat(put(none, LASTING, LEASE)).isInstanceOf(Outcome.Applied.class);
      assertThat(put(expiring, EXPIRING.heldAsBytes(), LEASE)).isInstanceOf(Outcome.Applied.class);
      assertThat(put(expiring, LASTING, new Lease("b", Instant.EPOCH)))
          .isInstanceOf(Outcome.Applied.class);
    }
  }

  private static <V> Outcome<Boolean> put(TestRegistrar registry, RecordType<V> type, V value) {
    return registry.perform(
        edit -> {
          edit.put(type, value);
          return true;
        });
  }

  private static void assertRefused(Outcome<Boolean> outcome, String words) {
    assertThat(outcome)
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused -> {
              assertThat(refused.cause()).isEqualTo(Refusal.Cause.INVALID);
              assertThat(refused.reason()).contains(words).doesNotContain("secret");
            });
  }
}
