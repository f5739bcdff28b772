package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RegistryHead;
import io.registrar.RegistryImport;
import io.registrar.RegistryLoss;
import io.registrar.RegistryOrigin;
import io.registrar.memory.SharedMemory;
import io.registrar.operation.NoteDecision;
import io.registrar.record.AuditEntry;
import io.registrar.record.MasterInfo;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.Candidate;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the history and watches report a data loss that an operator has accepted. */
class AcceptedLossTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  @TempDir private Path work;

  private Storage real;

  /** Has the first of the real storage's three commits. */
  private Storage restored;

  private RegistryLoss loss;

  @BeforeEach
  void loseTwoCommits() throws Exception {
    real = new SharedMemory().open();
    restored = new SharedMemory().open();
    try (Registrar registrar = Registrar.recover(real, options("m1"))) {
      copy(registrar.snapshot(), restored);
      note(registrar, 2);
      Registry seen = registrar.registry();
      String id = RegistryHead.of(registrar.snapshot()).registry();
      loss = new RegistryLoss(id, seen.epoch(), seen.version());
    }
  }

  @Test
  void theNextLeaderWritesItIntoTheHistoryOnce() throws Exception {
    loss.acceptIn(restored, SOON);
    try (Snapshot unled = restored.read(SOON)) {
      assertThat(RegistryHead.of(unled).records()).as("accepting puts no record").isEqualTo(1);
    }
    for (String master : List.of("m2", "m3")) {
      try (Registrar registrar = Registrar.recover(restored, options(master))) {
        note(registrar, 1);
        assertThat(lossesIn(registrar))
            .containsExactly(loss + ": the commits after version 1 are lost");
      }
    }
  }

  @Test
  void eachOfSeveralLossesGetsItsEntry() throws Exception {
    loss.acceptIn(restored, SOON);
    new RegistryLoss("another", 3, 4).acceptIn(restored, SOON);
    try (Registrar registrar = Registrar.recover(restored, options("m2"))) {
      assertThat(lossesIn(registrar))
          .hasSize(2)
          .endsWith("another:3:4: this registry takes its place");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWatchThatSawTheLostCommitsWentBack(boolean ledSince) throws Exception {
    loss.acceptIn(restored, SOON);
    if (ledSince) {
      Registrar.recover(restored, options("m2")).close();
    }
    assertThat(wentBackOnSwitching(real, restored)).isTrue();
  }

  @Test
  void aWatchThatSawNoLostCommitDidNot() throws Exception {
    Storage early = new SharedMemory().open();
    copy(restored.read(SOON), early);
    loss.acceptIn(restored, SOON);
    Registrar.recover(restored, options("m2")).close();
    assertThat(wentBackOnSwitching(early, restored)).isFalse();
  }

  @Test
  void aWatchWentBackIfAnotherRegistryTakesThePlace() throws Exception {
    Storage other = new SharedMemory().open();
    try (Registrar registrar = Registrar.recover(other, options("m2"))) {
      note(registrar, 10);
    }
    loss.acceptIn(other, SOON);
    assertThat(wentBackOnSwitching(real, other)).isTrue();
  }

  @Test
  void aWatchWentBackIfAnOlderSnapshotReplacesTheRegistry() throws Exception {
    Storage successor = new SharedMemory().open();
    new RegistryImport(
            () -> restored.read(SOON),
            successor,
            RegistryOrigin.Role.SUCCESSOR,
            Progress.NONE,
            SOON)
        .run();
    assertThat(wentBackOnSwitching(real, successor)).isTrue();
  }

  private boolean wentBackOnSwitching(Storage from, Storage to) throws Exception {
    List<Watch.Update<byte[]>> updates = new CopyOnWriteArrayList<>();
    PolledStorage storage = new PolledStorage(from);
    storage.election().campaign(new Candidate("holder", ""), SOON).orElseThrow();
    try (LeaderElector standby =
        LeaderElector.on("memory", work, () -> storage).copyAge(Duration.ofMillis(20)).start()) {
      standby.watchAll(updates::add);
      await().atMost(SOON).until(() -> updates.size() == 1);
      storage.source = to;
      await().atMost(SOON).until(() -> updates.size() == 2);
    }
    assertThat(updates.get(1).version()).isGreaterThan(updates.get(0).version());
    return updates.get(1).wentBack();
  }

  private static List<String> lossesIn(Registrar registrar) {
    return AuditEntry.history(registrar.registry())
        .filter(entry -> entry.action().equals("loss accepted"))
        .map(AuditEntry::detail)
        .toList();
  }

  private static void note(Registrar registrar, int times) throws Exception {
    for (int i = 0; i < times; i++) {
      registrar.applyAndWait(new NoteDecision("noted", "test", "t", ""), Principal.MASTER).result();
    }
  }

  private static void copy(Snapshot dump, Storage to) throws Exception {
    try (dump;
        StorageSession session = to.acquire("dump", Floor.NONE, SOON)) {
      session.snapshot().close();
      Batch.Builder batch = Batch.of(dump.header());
      for (Optional<StoredRecord> next = dump.next(); next.isPresent(); next = dump.next()) {
        batch.put(next.get().key(), next.get().value());
      }
      session.commit(batch.build(), SOON);
    }
  }

  private static RegistrarOptions options(String id) {
    return RegistrarOptions.leading(new MasterInfo(id, "h", id, "1")).build();
  }
}
