package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.internal.registrar.calls.ForeignCalls;
import io.registrar.internal.registrar.expiry.Overdue.Why;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.internal.registrar.time.TermClock;
import io.registrar.record.RecordType;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A type's grace, and its operation. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class LeaseExpiryTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final RecordType<Lease> PLAIN = RecordType.json("lease", Lease.class, Lease::id);
  private static final RecordType<Lease> EXPIRING = PLAIN.expiring(Lease::renewed, MINUTE);
  private static final RecordType<Lease> REQUEUED = RecordType.json("job", Lease.class, Lease::id);

  record Lease(String id, Optional<Instant> renewed) {}

  private static Operation<Boolean> renew(RecordType<Lease> type, String... ids) {
    return edit -> {
      for (String id : ids) {
        edit.put(type, new Lease(id, Optional.of(edit.now())));
      }
      return true;
    };
  }

  private static List<Overdue> overdue(Registrar registrar) {
    return LeadingRegistrar.of(registrar).overdue();
  }

  @Test
  void duringTheGraceNothingOfTheTypeGoesAndARenewalCounts() {
    RecordType<Lease> type = EXPIRING.withGrace(MINUTE.multipliedBy(10));
    try (TestRegistrar registry = TestRegistrar.of(type)) {
      registry.apply(renew(type, "silent", "back"));
      registry.clock().advance(MINUTE.multipliedBy(9).plusSeconds(30));
      await().atMost(LONG).until(() -> !overdue(registry.registrar()).isEmpty());
      assertThat(overdue(registry.registrar()))
          .containsExactly(new Overdue("lease", Why.GRACE, 2, Duration.ofSeconds(510)));

      registry.apply(renew(type, "back"));
      registry.clock().advance(Duration.ofSeconds(30));
      await().atMost(LONG).until(() -> registry.registry().count(type) < 2);
      assertThat(registry.registry().all(type)).map(Lease::id).containsExactly("back");
    }
  }

  @Test
  void theOperationSeesTheRecordGoneAndCommitsWithItsRemoval() {
    RecordType<Lease> type =
        EXPIRING.onExpiry(
            lease ->
                edit -> {
                  assertThat(edit.get(PLAIN, lease.id())).isEmpty();
                  edit.put(REQUEUED, lease);
                  return true;
                });
    try (TestRegistrar registry = TestRegistrar.of(type, REQUEUED)) {
      registry.apply(renew(type, "a", "b", "c"));
      Queue<Integer> totals = new ConcurrentLinkedQueue<>();
      registry
          .registrar()
          .watch(type, it -> totals.add(it.registry().count(type) + it.registry().count(REQUEUED)));
      await().atMost(LONG).until(() -> !totals.isEmpty());
      registry.clock().advance(MINUTE.multipliedBy(2));
      await().atMost(LONG).until(() -> registry.registry().count(type) == 0 && totals.size() > 1);
      assertThat(totals).containsOnly(3);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"refuses", "throws", "error", "too large", "puts it back"})
  void anOperationThatFailsHoldsUpOnlyItsOwnRecordUntilItWorks(String how) {
    AtomicBoolean mended = new AtomicBoolean();
    RecordType<Lease> type =
        EXPIRING.onExpiry(
            lease -> lease.id().equals("a") && !mended.get() ? failing(how, lease) : edit -> true);
    try (TestRegistrar registry = TestRegistrar.of(type, REQUEUED)) {
      registry.apply(renew(type, "a", "b", "c"));
      registry.clock().advance(MINUTE.multipliedBy(2));
      await()
          .atMost(LONG)
          .untilAsserted(
              () ->
                  assertThat(overdue(registry.registrar()))
                      .extracting(Overdue::why, Overdue::records)
                      .containsExactly(tuple(Why.REMOVAL_FAILS, 1L)));
      assertThat(registry.registry().all(type)).map(Lease::id).containsExactly("a");
      assertThat(registry.registry().count(REQUEUED)).isZero();

      mended.set(true);
      await()
          .atMost(LONG)
          .until(
              () -> {
                registry.clock().advance(MINUTE);
                return registry.registry().count(type) == 0;
              });
      await().atMost(LONG).until(() -> overdue(registry.registrar()).isEmpty());
    }
  }

  private static Operation<Boolean> failing(String how, Lease lease) {
    return edit -> {
      edit.put(REQUEUED, lease);
      switch (how) {
        case "refuses" -> throw new Refusal(Refusal.Cause.CONFLICT, "not now");
        case "throws" -> throw new IllegalStateException("a fault of the application");
        case "error" -> throw new NoClassDefFoundError("a fault of the application");
        case "too large" ->
            edit.put(RecordType.json("text", String.class, it -> "t"), "x".repeat(17 << 20));
        default -> edit.put(PLAIN, lease);
      }
      return true;
    };
  }

  @Test
  void theOperationMayKeepTheRecordWithoutAStamp() {
    Lease lost = new Lease("a", Optional.empty());
    RecordType<Lease> type =
        EXPIRING.onExpiry(
            lease ->
                edit -> {
                  edit.put(PLAIN, lost);
                  return true;
                });
    try (TestRegistrar registry = TestRegistrar.of(type)) {
      registry.apply(renew(type, "a"));
      registry.clock().advance(MINUTE.multipliedBy(2));
      await()
          .atMost(LONG)
          .until(() -> registry.registry().get(type, "a").equals(Optional.of(lost)));
    }
  }

  @Test
  void onlyAnExpiringTypeHasThem() {
    assertThatIllegalStateException()
        .isThrownBy(() -> PLAIN.withGrace(MINUTE))
        .withMessage("the type lease does not expire; call expiring before withGrace");
    assertThatIllegalStateException().isThrownBy(() -> PLAIN.onExpiry(lease -> edit -> true));
    assertThatIllegalArgumentException().isThrownBy(() -> EXPIRING.withGrace(MINUTE.negated()));
    RecordType<Lease> both =
        EXPIRING.onExpiry(lease -> edit -> true).withGrace(MINUTE).expiring(Lease::renewed, LONG);
    assertThat(both.grace()).isEqualTo(MINUTE);
    assertThat(both.operationOnExpiry()).isPresent();
  }

  /** Arrivals enlarge the next pass of removals, behind which every write waits. */
  @Test
  void aRenewalIsNoArrival() {
    RecordType<Lease> type = EXPIRING.withGrace(MINUTE);
    try (TestRegistrar registry = TestRegistrar.of(type)) {
      TermClock clock = TermClock.trusting(registry.clock());
      var queue =
          new ExpiryQueue<>(
              new ExpiryRule<>(type, Lease::renewed, any -> MINUTE, Optional.empty()),
              clock,
              new Stalls(List.of(type), clock, () -> 0, () -> 0),
              new ForeignCalls());
      registry.apply(renew(type, "a", "b"));
      assertThat(queue.catchUp(registry.registry().records())).isEqualTo(2);

      registry.clock().advance(Duration.ofSeconds(1));
      registry.apply(renew(type, "a", "b", "c"));
      assertThat(queue.catchUp(registry.registry().records())).isOne();
    }
  }
}
