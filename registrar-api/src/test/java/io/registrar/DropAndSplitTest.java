package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.AuditEntry;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.testing.TestRegistrar;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Migrations that drop a kind, or give a record none or several results. */
class DropAndSplitTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  record Team(String id, List<String> members, Instant seen) {
    List<Member> split() {
      return members.stream().map(name -> new Member(name, seen)).toList();
    }
  }

  record Member(String name, Instant seen) {}

  private static final RecordType<Team> TEAMS = RecordType.json("team", Team.class, Team::id);
  private static final RecordType<Team> DRAFTS = RecordType.json("draft", Team.class, Team::id);
  private static final RecordType<Member> MEMBERS =
      RecordType.json("member", Member.class, Member::name);
  private static final Migration NOTHING = Migration.of(1, "members");
  private static final Migration SPLIT =
      NOTHING.convertEach(TEAMS, MEMBERS, Team::split).drop(DRAFTS);

  @TempDir private Path work;

  private static Operation<Boolean> put(RecordType<Team> type, String id, String... members) {
    return edit -> {
      edit.put(type, new Team(id, List.of(members), edit.now()));
      return true;
    };
  }

  private TestRegistrar migrated(Migration migration, RecordType<?>... types) throws Exception {
    Path backup = work.resolve("backup");
    try (TestRegistrar old = TestRegistrar.of(TEAMS, DRAFTS)) {
      old.apply(put(TEAMS, "none"));
      old.apply(put(TEAMS, "one", "ann"));
      old.apply(put(TEAMS, "two", "bob", "cy"));
      old.apply(put(DRAFTS, "draft", "dan"));
      SnapshotFile.save(old.registrar().snapshot(), backup, Progress.NONE);
    }
    return TestRegistrar.from(backup, List.of(migration), types);
  }

  @Test
  void aRecordBecomesNoneOneOrSeveral() throws Exception {
    try (TestRegistrar next = migrated(SPLIT, MEMBERS)) {
      assertThat(next.registry().all(MEMBERS).map(Member::name))
          .containsExactly("ann", "bob", "cy");
      assertThat(next.registry().records().kinds()).doesNotContain("team", "draft");
    }
  }

  @Test
  void aDropReadsNothingAndItsKindMayBeUsedAgain() throws Exception {
    RecordType<String> unfit = RecordType.json("team", String.class, it -> it);
    try (TestRegistrar next = migrated(NOTHING.drop(unfit), unfit)) {
      assertThat(next.registry().count(unfit)).isZero();
      next.apply(
          edit -> {
            edit.put(unfit, "later");
            return true;
          });
      next.failOver();

      assertThat(next.registry().all(unfit)).containsExactly("later");
    }
  }

  @Test
  void aKindIsEitherDroppedOrConverted() {
    String words = "migration 1 (members) both drops and converts the kind ";
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SPLIT.drop(TEAMS))
        .withMessageStartingWith(words + "'team'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SPLIT.convert(DRAFTS, TEAMS, it -> it))
        .withMessageStartingWith(words + "'draft'");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NOTHING.drop(AuditEntry.TYPE))
        .withMessageContaining("Registrar's own");
  }

  static Stream<Object[]> faults() {
    Member member = new Member("x", Instant.EPOCH);
    AtomicInteger calls = new AtomicInteger();
    return Stream.of(
        fault(it -> null, "gave null"),
        fault(it -> Arrays.asList(member, null), "gave null"),
        fault(it -> List.of(member, member), "two records with the key member/x"),
        fault(
            it -> calls.incrementAndGet() % 2 == 1 ? List.of() : List.of(member), "another result"),
        fault(
            it -> IntStream.range(0, 5_000).mapToObj(i -> new Member(it.id + i, it.seen)).toList(),
            "at most 2,000"));
  }

  private static Object[] fault(Function<Team, List<Member>> function, String cause) {
    return new Object[] {NOTHING.convertEach(TEAMS, MEMBERS, function), cause};
  }

  @ParameterizedTest
  @MethodSource("faults")
  void faultyResultsAreRefused(Migration migration, String cause) {
    assertThatThrownBy(() -> migrated(migration, MEMBERS)).hasMessageContainingAll("team/", cause);
  }

  @Test
  void resultsExpireButWhatIsDroppedDoesNot() throws Exception {
    List<String> expired = new CopyOnWriteArrayList<>();
    RecordType<Team> drafts =
        DRAFTS
            .expiring(it -> Optional.of(Instant.EPOCH), HOUR)
            .onExpiry(it -> edit -> expired.add(it.id));
    RecordType<Member> members =
        MEMBERS
            .expiring(it -> Optional.of(it.seen), HOUR)
            .onExpiry(it -> edit -> expired.add(it.name));
    try (TestRegistrar next = migrated(SPLIT, members, drafts)) {
      assertThat(next.registry().count(members)).isEqualTo(3);
      Instant seen = next.registry().get(members, "ann").orElseThrow().seen();

      next.clock()
          .advance(Duration.between(next.clock().instant(), seen).abs().plus(HOUR).plus(HOUR));

      assertThat(next.registry().count(members)).isZero();
      assertThat(expired).containsExactlyInAnyOrder("ann", "bob", "cy");
    }
  }

  @Test
  @Tag("slow")
  void aStandbyFollowsTheResultsAndItsWatchSeesNothingOfTheConversion() throws Exception {
    SharedMemory memory = new SharedMemory();
    LeaderElector old =
        LeaderElector.on("memory", work.resolve("old"), memory::open).types(TEAMS, DRAFTS).start();
    Registrar leader = old.awaitLead(LONG);
    leader.applyAndWait(put(DRAFTS, "before")).result();
    List<Watch.Event<Member>> events = new CopyOnWriteArrayList<>();
    try (old;
        LeaderElector next =
            LeaderElector.on("memory", work.resolve("next"), memory::open)
                .types(MEMBERS)
                .migrations(SPLIT)
                .start()) {
      next.watchAfter(MEMBERS, "", events::add);
      await().atMost(LONG).until(() -> !events.isEmpty());
      leader.applyAndWait(put(DRAFTS, "while")).result();
      for (List<String> names :
          List.of(List.of("ann", "bob"), List.<String>of(), List.of("ann", "bob", "cy"))) {
        leader.applyAndWait(put(TEAMS, "t", names.toArray(String[]::new))).result();
        await().atMost(LONG).until(() -> latest(events).equals(names));
        assertThat(next.current(LONG).records().kinds()).doesNotContain("team", "draft");
      }

      old.close();
      next.awaitLead(LONG)
          .applyAndWait(
              edit -> {
                edit.remove(MEMBERS, "cy");
                return true;
              })
          .result();

      await().atMost(LONG).until(() -> latest(events).size() == 2);
      assertThat(events.stream().filter(it -> it.reset() || !it.update().changes().isEmpty()))
          .map(it -> it.reset() + " " + it.update().changes().size())
          .containsExactly("true 0", "false 2", "false 2", "false 3", "false 1");
    }
  }

  private static List<String> latest(List<Watch.Event<Member>> events) {
    return events
        .get(events.size() - 1)
        .update()
        .registry()
        .all(MEMBERS)
        .map(Member::name)
        .toList();
  }
}
