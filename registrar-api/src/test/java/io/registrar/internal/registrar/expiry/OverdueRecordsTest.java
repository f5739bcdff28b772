package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Refusal;
import io.registrar.internal.registrar.expiry.Overdue.Why;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.record.RecordType;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What a registrar does and reports about records that it cannot remove in time. */
class OverdueRecordsTest {
  private static final Duration KEPT = Duration.ofMinutes(1);
  private static final RecordType<Job> PLAIN = RecordType.json("job", Job.class, Job::id);
  private static final RecordType<Job> EXPIRING = PLAIN.expiring(it -> Optional.of(it.at()), KEPT);

  record Job(String id, Instant at) {}

  @AutoClose private TestRegistrar registry;

  @Test
  void aFailingOperationIsTriedEverMoreSeldomButOnceAMinute() {
    List<Instant> tries = new CopyOnWriteArrayList<>();
    registry =
        TestRegistrar.of(
            EXPIRING.onExpiry(
                job ->
                    edit -> {
                      tries.add(edit.now());
                      throw new Refusal(Refusal.Cause.CONFLICT, "not now");
                    }));
    put("a");

    for (int second = 0; second < 270; second++) {
      advance(1);
    }

    List<Long> pauses =
        IntStream.range(1, tries.size())
            .mapToObj(i -> Duration.between(tries.get(i - 1), tries.get(i)).toSeconds())
            .toList();
    assertThat(pauses).isSorted().startsWith(1L).endsWith(60L, 60L);
  }

  @Test
  void aFailedRemovalIsReportedAtOnceAndEndsWithARenewal() {
    registry =
        TestRegistrar.of(
            EXPIRING.onExpiry(
                job ->
                    edit -> {
                      edit.put(PLAIN, job);
                      return true;
                    }));
    put("a");
    advance(61);
    assertThat(overdue()).containsExactly(overdue(Why.REMOVAL_FAILS, 1, 1));

    put("a");
    advance(1);
    assertThat(overdue()).isEmpty();
  }

  @Test
  void theReportCountsThoseThatAreSomeSecondsLateAndNamesTheLongestDelay() {
    registry = TestRegistrar.of(EXPIRING.withGrace(Duration.ofHours(1)));
    for (String id : List.of("a", "b", "c")) {
      put(id);
      advance(20);
    }

    advance(42);

    assertThat(overdue()).containsExactly(overdue(Why.GRACE, 2, 42));

    put("a");
    advance(1);
    assertThat(overdue()).as("after a renewal").containsExactly(overdue(Why.GRACE, 1, 23));
  }

  @Test
  void unreadableStampsAreReportedFromTheFirstUntilTheLastHasGone() {
    registry =
        TestRegistrar.of(
            PLAIN.expiring(
                job -> {
                  throw new IllegalStateException("a fault of the application");
                },
                KEPT));
    advance(7);
    for (String id : List.of("a", "b")) {
      put(id);
      advance(0);
      advance(100);
    }
    assertThat(overdue()).containsExactly(overdue(Why.STAMP_UNREADABLE, 2, 200));

    registry.apply(
        edit -> {
          edit.remove(PLAIN, "a");
          edit.remove(PLAIN, "b");
          return true;
        });
    advance(1);
    assertThat(overdue()).isEmpty();
  }

  @Test
  void whatAnOperationMakesDueIsGoneWhenTheClockHasAdvanced() {
    registry =
        TestRegistrar.of(
            EXPIRING.onExpiry(
                job ->
                    edit -> {
                      if (job.id().length() < 5) {
                        edit.put(PLAIN, new Job(job.id() + "a", job.at()));
                      }
                      return true;
                    }));
    put("a");

    advance(61);

    assertThat(registry.registry().count(PLAIN)).isZero();
  }

  private void put(String id) {
    registry.apply(
        edit -> {
          edit.put(PLAIN, new Job(id, edit.now()));
          return true;
        });
  }

  private void advance(int seconds) {
    registry.clock().advance(Duration.ofSeconds(seconds));
  }

  private List<Overdue> overdue() {
    return LeadingRegistrar.of(registry.registrar()).overdue();
  }

  private static Overdue overdue(Why why, int records, int seconds) {
    return new Overdue("job", why, records, Duration.ofSeconds(seconds));
  }
}
