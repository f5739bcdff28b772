package io.registrar.example.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.RegistryEdit;
import io.registrar.record.Keys;
import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The manual's queue and its nightly schedule. */
class QueueAndTimerDocsTest {
  record Build(String id, String team, int priority, boolean waiting) {
    static final RecordType<Build> TYPE = RecordType.json("build", Build.class, Build::id);
    static final RecordIndex<Build> QUEUE =
        RecordIndex.of(TYPE, it -> it.waiting ? Set.of(Keys.of(it.team, -it.priority)) : Set.of());
  }

  record Nightly(String team, Instant next) implements Operation<Instant> {
    static final RecordType<Nightly> TYPE =
        RecordType.json("nightly", Nightly.class, Nightly::team)
            .dueAt(nightly -> Optional.of(nightly.next()), nightly -> nightly);

    @Override
    public Instant perform(RegistryEdit edit) throws Refusal {
      edit.put(Build.TYPE, new Build(Keys.of(edit.fencingToken()), team, 0, true));
      ZonedDateTime now = edit.now().atZone(ZoneOffset.UTC);
      Instant midnight = now.plusDays(1).with(LocalTime.MIDNIGHT).toInstant();
      edit.put(TYPE, new Nightly(team, midnight));
      return midnight;
    }
  }

  @AutoClose private final TestRegistrar test = TestRegistrar.of(Build.TYPE, Nightly.TYPE);

  @Test
  void theHeadIsTheTeamsOldestBuildOfTheHighestPriority() {
    submit("web-shop", 9);
    String low = submit("web", 1);
    String first = submit("web", 5);
    String second = submit("web", 5);
    Optional<Build> taken =
        test.apply(
            edit -> {
              Optional<Build> head = edit.range(Build.QUEUE, Keys.of("web"), "").findFirst();
              return head;
            });
    assertThat(taken).map(Build::id).contains(first);
    Registry registry = test.registry();
    List<Build> newest = registry.backwards(Build.TYPE, "", "").limit(50).toList();
    assertThat(newest).map(Build::id).startsWith(second, first, low);
  }

  @Test
  void itRunsEachNightAndOnceAfterAnOutage() {
    Instant midnight = test.apply(new Nightly("web", Instant.EPOCH));
    test.clock().advance(Duration.between(test.clock().instant(), midnight).minusMillis(1));
    assertThat(test.registry().count(Build.TYPE)).isEqualTo(1);
    test.clock().advance(Duration.ofMillis(1));
    assertThat(test.registry().count(Build.TYPE)).isEqualTo(2);
    test.clock().advance(Duration.ofDays(5));
    assertThat(test.registry().count(Build.TYPE)).isEqualTo(3);
  }

  private String submit(String team, int priority) {
    return test.apply(
        edit -> {
          String id = Keys.of(edit.fencingToken());
          edit.put(Build.TYPE, new Build(id, team, priority, true));
          return id;
        });
  }
}
