package io.registrar.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Progress;
import io.registrar.record.RecordType;
import io.registrar.snapshot.SnapshotFile;
import io.registrar.spi.DamagedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotCheckTest {
  private static final RecordType<Old> OLD = RecordType.json("job", Old.class, Old::id);

  record Old(String id, String owner) {}

  record Reordered(String owner, String id) {}

  record Strict(String id, String owner, int priority) {
    Strict {
      if (owner.startsWith("secret")) {
        throw new IllegalArgumentException(owner);
      }
    }
  }

  private static final RecordType<Strict> STRICT = RecordType.json("job", Strict.class, Strict::id);

  private Path backup = Path.of("");
  private Instant saved = Instant.EPOCH;

  @BeforeEach
  void save(@TempDir Path work) throws Exception {
    backup = work.resolve("backup");
    try (TestRegistrar old = TestRegistrar.of(OLD)) {
      old.apply(
          edit -> {
            edit.put(OLD, new Old("j1", "secret"));
            edit.put(OLD, new Old("j2", "ann"));
            edit.put(OLD, new Old("j3", "secret"));
            return true;
          });
      saved = SnapshotFile.save(old.registrar().snapshot(), backup, Progress.NONE).saved();
    }
  }

  @Test
  void everyRecordThatFailsOrWouldChangeIsNamedWithoutItsValue() throws Exception {
    SnapshotCheck check = SnapshotCheck.of(backup, STRICT);
    assertThat(check.unreadable()).containsOnlyKeys(OLD.key("j1"), OLD.key("j3"));
    assertThat(check.unreadable().toString()).contains("Strict.<init>").doesNotContain("secret");
    assertThat(check.rewritten()).isEqualTo(Map.of(OLD.key("j2"), "it differs in [priority]"));
  }

  @Test
  void anotherOrderOfFieldsIsNoChangeButAnotherIdIsUnreadable() throws Exception {
    SnapshotCheck check =
        SnapshotCheck.of(backup, RecordType.json("job", Reordered.class, Reordered::id));
    assertThat(check.unreadable()).isEmpty();
    assertThat(check.rewritten()).isEmpty();
    assertThat(SnapshotCheck.of(backup, RecordType.json("job", Old.class, Old::owner)).unreadable())
        .hasSize(3);
  }

  @Test
  void aFieldThatWasRenamedWithoutAnAliasIsFound() throws Exception {
    record Renamed(String id, String user) {}
    assertThat(
            SnapshotCheck.of(backup, RecordType.json("job", Renamed.class, Renamed::id))
                .rewritten())
        .containsEntry(OLD.key("j2"), "it differs in [owner]");
  }

  @Test
  void aFractionInAWholeNumberIsMisread() throws Exception {
    record Wide(String id, double weight) {}
    record Narrow(String id, int weight) {}
    RecordType<Wide> wide = RecordType.json("job", Wide.class, Wide::id);
    Path file = backup.resolveSibling("weights");
    try (TestRegistrar newer = TestRegistrar.of(wide)) {
      newer.apply(
          edit -> {
            edit.put(wide, new Wide("j1", 0.5));
            edit.put(wide, new Wide("j2", 2));
            return true;
          });
      SnapshotFile.save(newer.registrar().snapshot(), file, Progress.NONE);
    }
    SnapshotCheck check = SnapshotCheck.of(file, RecordType.json("job", Narrow.class, Narrow::id));
    assertThat(check.misread())
        .isEqualTo(check.unreadable())
        .isEqualTo(Map.of(wide.key("j1"), "its type cannot hold what is stored in [weight]"));
    assertThat(SnapshotCheck.of(file, wide).misread()).isEmpty();
  }

  @Test
  void aSetWhoseElementsAreReadAsOneIsMisreadButReadable() throws Exception {
    record Team(String id, Set<Old> jobs) {}
    record Owned(String owner) {}
    record Reduced(String id, Set<Owned> jobs) {}
    RecordType<Team> team = RecordType.json("team", Team.class, Team::id);
    Path file = backup.resolveSibling("teams");
    try (TestRegistrar former = TestRegistrar.of(team)) {
      former.apply(
          edit -> {
            edit.put(team, new Team("t1", Set.of(new Old("j1", "ann"), new Old("j2", "ann"))));
            edit.put(team, new Team("t2", Set.of(new Old("j1", "ann"), new Old("j2", "bob"))));
            return true;
          });
      SnapshotFile.save(former.registrar().snapshot(), file, Progress.NONE);
    }
    SnapshotCheck check =
        SnapshotCheck.of(file, RecordType.json("team", Reduced.class, Reduced::id));
    assertThat(check.unreadable()).isEmpty();
    assertThat(check.misread())
        .isEqualTo(Map.of(team.key("t1"), "its type reads several elements of [jobs] as one"));
  }

  @Test
  void aTruncatedFileDoesNotPass() throws Exception {
    byte[] whole = Files.readAllBytes(backup);
    Files.write(backup, Arrays.copyOf(whole, whole.length - 30));
    assertThatThrownBy(() -> SnapshotCheck.of(backup, OLD)).isInstanceOf(DamagedException.class);
  }

  @Test
  void aBackupIsAFixture() throws Exception {
    try (TestRegistrar registry = TestRegistrar.from(backup, OLD)) {
      registry.failOver();
      assertThat(registry.registry().all(OLD)).hasSize(3).contains(new Old("j2", "ann"));
      assertThat(registry.clock().instant()).isEqualTo(saved);
    }
    assertThatThrownBy(() -> TestRegistrar.from(backup, STRICT)).hasMessageContaining("job/j1");
  }
}
