package io.registrar;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingInt;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.AuditEntry;
import io.registrar.record.Weight;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DecisionRetentionTest {
  private static final Duration EXPIRY = Duration.ofDays(91);

  @AutoClose private final TestRegistrar registry = TestRegistrar.of();

  @BeforeEach
  void twoSubjectsExist() {
    registry.apply(
        edit -> {
          edit.put(Weight.TYPE, new Weight("a", 2));
          edit.put(Weight.TYPE, new Weight("b", 2));
          return true;
        });
  }

  @Test
  void pastRetentionTheLatestOfEachActionStaysForEachSubject() {
    decide("set", "both superseded", "a", "b");
    decide("set", "latest for b", "a", "b", "absent");
    decide("other", "latest of its action", "a");
    for (int i = 0; i < 50; i++) {
      decide("set", "number " + i, "a");
    }
    assertThat(kept()).hasSize(53);
    registry.failOver();
    registry.clock().advance(EXPIRY);
    assertThat(kept()).containsExactly("latest for b", "latest of its action", "number 49");
  }

  @Test
  void decisionsOfAnEarlierReleaseAreNotPruned() {
    decide("set", "new", "a");
    decide("set", "new", "a");
    decide("set", "last", "a");
    registry.apply(
        edit -> {
          edit.remove(AuditEntry.DECISION, AuditEntry.idOf(2));
          edit.put(
              AuditEntry.DECISION,
              new AuditEntry(2, edit.now(), "p", "set", Weight.TYPE.kind(), List.of("a"), "old"));
          return true;
        });
    registry.clock().advance(EXPIRY);
    assertThat(kept()).containsExactly("old", "last");
  }

  @Test
  void futureDatedDecisionExpiresWithTheNext() {
    registry.clock().advance(Duration.ofDays(3650));
    for (int i = 0; i < 40; i++) {
      decide("set", "future", "absent");
    }
    registry.clock().advance(Duration.ofDays(-3650));
    decide("set", "next", "absent");
    assertThat(kept()).hasSize(41);
    registry.clock().advance(EXPIRY);
    assertThat(kept()).isEmpty();
  }

  @Test
  void pruningKeepsUpWithOperationsThatDecideMuch() {
    for (int round = 0; round < 10; round++) {
      registry.apply(
          edit -> {
            for (int i = 0; i < 100; i++) {
              edit.decision("set", Weight.TYPE, "a", "");
            }
            edit.keepNotes();
            return true;
          });
      registry.clock().advance(EXPIRY);
    }
    assertThat(registry.registry().count(AuditEntry.DECISION)).isLessThan(300);
  }

  /** Each term scans from the oldest decision, so it has to get past those that stay. */
  @Test
  @Tag("slow")
  void pruningKeepsUpWithWeeklyTermsThatDecideLittle() {
    int staying = 300;
    for (int i = 0; i < staying; i++) {
      decide("action " + i, "stays", "b");
    }
    for (int week = 0; week < 60; week++) {
      registry.failOver();
      registry.clock().advance(Duration.ofDays(7));
      decide("set", "superseded", "a");
      decide("leadership transferred", "has left", "master-" + week);
    }
    List<AuditEntry> all = registry.registry().all(AuditEntry.DECISION).toList();
    int weeksKept = 13;
    assertThat(all.stream().collect(groupingBy(AuditEntry::detail, summingInt(one -> 1))))
        .isEqualTo(Map.of("stays", staying, "superseded", weeksKept + 1, "has left", weeksKept));
  }

  private void decide(String action, String detail, String... subjects) {
    registry.apply(
        edit -> {
          edit.decisions(action, Weight.TYPE, List.of(subjects), detail);
          edit.keepNotes();
          return true;
        });
  }

  /** The decisions' details after enough routine entries to scan them all twice. */
  private Stream<String> kept() {
    for (int i = 0; i < 12; i++) {
      registry.apply(
          edit -> {
            edit.audit("routine", Weight.TYPE, "a", "");
            edit.keepNotes();
            return true;
          });
    }
    return registry.registry().all(AuditEntry.DECISION).map(AuditEntry::detail);
  }
}
