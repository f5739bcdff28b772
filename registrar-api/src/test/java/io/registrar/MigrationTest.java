package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.base.message.Causes;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.AuditEntry;
import io.registrar.record.MasterInfo;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.testing.SnapshotCheck;
import io.registrar.testing.TestRegistrar;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a migration refuses, and what it leaves for operators and older programs. */
class MigrationTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  record Old(String id, String team) {
    static final RecordType<Old> TYPE = RecordType.json("build", Old.class, Old::id);
  }

  record Build(String team, String name) {
    static final RecordType<Build> TYPE =
        RecordType.json("build", Build.class, it -> it.team + "/" + it.name);
  }

  record Narrow(String id) {}

  record Wider(String id, String team, int retries) {}

  private static final Migration BY_TEAM = converting(it -> new Build(it.team, it.id));

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  private static Migration converting(Function<Old, Build> function) {
    return Migration.of(1, "by team").convert(Old.TYPE, Build.TYPE, function);
  }

  private static Operation<Boolean> put(String id, String team) {
    return edit -> {
      edit.put(Old.TYPE, new Old(id, team));
      return true;
    };
  }

  private Registrar lead(RecordType<?> type, Migration... migrations) throws Exception {
    return Registrar.recover(
        memory.open(),
        RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
            .types(List.of(type))
            .migrations(List.of(migrations))
            .build());
  }

  @BeforeEach
  void storeOldRecords() throws Exception {
    try (Registrar old = lead(Old.TYPE)) {
      old.applyAndWait(put("b1", "secret")).result();
      old.applyAndWait(put("b2", "blue")).result();
      SnapshotFile.save(old.snapshot(), work.resolve("backup"), Progress.NONE);
    }
  }

  static Stream<Object[]> faults() {
    RecordType<Narrow> narrow = RecordType.json("build", Narrow.class, Narrow::id);
    return Stream.of(
        new Object[] {
          converting(it -> new Build("" + Integer.parseInt(it.team), "")), "NumberFormatException"
        },
        new Object[] {converting(it -> null), "gave null"},
        new Object[] {
          converting(it -> new Build("one", "key")), "two records with the key build/one/key"
        },
        new Object[] {
          converting(it -> new Build(UUID.randomUUID().toString(), it.id)), "another result"
        },
        new Object[] {
          Migration.of(1, "drops").convert(narrow, Build.TYPE, it -> new Build("t", it.id)),
          "every stored field"
        });
  }

  @ParameterizedTest
  @MethodSource("faults")
  void aFaultyMigrationWritesNothingAndQuotesNoValue(Migration migration, String cause)
      throws Exception {
    assertThatThrownBy(() -> lead(Build.TYPE, migration))
        .hasMessageContainingAll("build/b", cause)
        .satisfies(e -> assertThat(Causes.of(e)).noneMatch(it -> it.toString().contains("secret")));
    assertThat(
            SnapshotCheck.of(work.resolve("backup"), List.of(migration), Build.TYPE)
                .unreadable()
                .values())
        .isNotEmpty()
        .allMatch(it -> it.contains(cause));

    try (Registrar old = lead(Old.TYPE)) {
      assertThat(old.registry().count(Old.TYPE)).isEqualTo(2);
      assertThat(old.upgradeStatus().level()).isOne();
    }
  }

  @Test
  void aFormerTypeMayHaveGainedAField() throws Exception {
    RecordType<Wider> wider = RecordType.json("build", Wider.class, Wider::id);
    Migration migration =
        Migration.of(1, "").convert(wider, Build.TYPE, it -> new Build(it.team, it.id));

    try (Registrar next = lead(Build.TYPE, migration)) {
      assertThat(next.registry().get(Build.TYPE, "blue/b2")).isPresent();
    }
  }

  @Test
  void onlyAConversionRaisesTheLevelAndItIsInTheHistory() throws Exception {
    try (Registrar old = lead(Old.TYPE)) {
      old.finishUpgrade(Principal.MASTER, LONG).result();
      assertThat(old.upgradeStatus()).matches(it -> it.level() == 1 && it.isFinished());
    }
    lead(Build.TYPE, BY_TEAM).close();

    try (Registrar next = lead(Build.TYPE, BY_TEAM)) {
      assertThat(next.upgradeStatus()).matches(it -> it.level() == 2 && it.isFinished());
      assertThat(next.registry().all(AuditEntry.DECISION).map(AuditEntry::action))
          .containsExactly("records migrated");
    }
  }

  @Test
  void aBackupIsConvertedUnlessItsMigrationIsGone() throws Exception {
    Path backup = work.resolve("backup");
    assertThat(SnapshotCheck.of(backup, List.of(BY_TEAM), Build.TYPE).unreadable()).isEmpty();
    try (TestRegistrar restored = TestRegistrar.from(backup, List.of(BY_TEAM), Build.TYPE)) {
      assertThat(restored.registry().get(Build.TYPE, "blue/b2")).isPresent();
    }

    assertThatThrownBy(() -> lead(Build.TYPE, Migration.of(2, "later")))
        .hasMessageContaining("no longer has");
  }

  @Test
  @Tag("slow")
  void aNewStandbyShowsTheNewFormAndConvertsOnceNoOldMasterLeads() throws Exception {
    LeaderElector old =
        LeaderElector.on("memory", work.resolve("old"), memory::open).types(Old.TYPE).start();
    Registrar leader = old.awaitLead(LONG);
    CompletableFuture<String> position = new CompletableFuture<>();
    old.watchAfter(Old.TYPE, "", event -> position.complete(event.position()));
    List<Watch.Event<Build>> events = new CopyOnWriteArrayList<>();
    try (old;
        LeaderElector next =
            LeaderElector.on("memory", work.resolve("next"), memory::open)
                .types(Build.TYPE)
                .migrations(BY_TEAM)
                .start()) {
      next.watchAfter(Build.TYPE, position.join(), events::add);
      await().atMost(LONG).until(() -> !events.isEmpty());
      leader.applyAndWait(put("b3", "red")).result();
      assertThat(next.current(LONG).get(Build.TYPE, "red/b3")).isPresent();
      assertThat(next.warnings())
          .singleElement()
          .asString()
          .contains("migration 1 is pending: 3 records");

      old.close();
      next.awaitLead(LONG)
          .applyAndWait(
              edit -> {
                edit.remove(Build.TYPE, "red/b3");
                return true;
              })
          .result();

      await()
          .atMost(LONG)
          .until(() -> events.get(events.size() - 1).update().registry().count(Build.TYPE) == 2);
      assertThat(events.stream().filter(it -> it.reset() || !it.update().changes().isEmpty()))
          .map(it -> it.reset() + " " + it.update().changes().size())
          .containsExactly("true 2", "false 1", "false 1");
      assertThat(next.warnings()).isEmpty();
    }
  }
}
