package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistryImport.Imported;
import io.registrar.RegistryOrigin.Role;
import io.registrar.internal.registrar.commit.InMemorySnapshot;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.record.Registry;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records come into an empty storage whole or not at all, and masters know what they are. */
class RegistryImportTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @TempDir private Path work;
  private final ScriptedStorage old = new ScriptedStorage(Capability.DURABLE);
  private final ScriptedStorage target = new ScriptedStorage(Capability.DURABLE);
  private Registry saved;
  private Snapshot head;

  @BeforeEach
  void save() throws Exception {
    target.usualBatch(new BatchSize(Limits.LEAST_BATCH_BYTES, 2));
    try (Registrar registrar = Registrar.recover(old, options())) {
      for (String id : List.of("a1", "a2", "a3", "a4")) {
        admit(registrar, id);
      }
      saved = registrar.registry();
      head = registrar.snapshot();
    }
  }

  private RegistrarOptions options() {
    return RegistrarOptions.leading(new MasterInfo("m", "h", "", "1"))
        .witness(Witness.in(work, "fake"))
        .build();
  }

  private static void admit(Registrar registrar, String id) throws Exception {
    AgentInfo info = new AgentInfo("h", 5051, Map.of(), Map.of());
    registrar.applyAndWait(new AdmitAgent(id, info), Principal.MASTER).result();
  }

  private Snapshot source() {
    return new InMemorySnapshot(saved, head.header());
  }

  private Imported fill(Storage into, Role role) throws StorageException {
    return new RegistryImport(this::source, into, role, Progress.NONE, TIMEOUT).run();
  }

  @Test
  void importCreatesANewRegistryAtAMuchHigherVersion() throws Exception {
    Imported imported = fill(target, Role.COPY);
    assertThat(imported.head().registry()).isNotEqualTo(RegistryHead.of(source()).registry());
    assertThat(imported.head().origin())
        .contains(
            new RegistryOrigin(
                RegistryHead.of(source()).registry(), saved.epoch(), saved.version(), Role.COPY));
    assertThat(imported.version()).isGreaterThan(saved.version() + RegistryImport.AHEAD);
    assertThat(imported.epoch()).isGreaterThan(saved.epoch() + RegistryImport.AHEAD);
    RegistrarOptions drill = RegistrarOptions.leading(options().master()).build();
    Registry read = new RegistryReader(target, drill).read();
    assertThat(read.stored()).containsExactlyElementsOf(saved.stored().toList());
    assertThat(read.version()).isEqualTo(imported.version());
    try (Registrar registrar = Registrar.recover(target, drill)) {
      admit(registrar, "a5");
      assertThat(RegistryHead.of(target.read(TIMEOUT)).origin())
          .as("it is kept by every later commit")
          .isEqualTo(imported.head().origin());
    }
  }

  @Test
  void aMasterThatKnowsTheOldOneRefusesAMereCopy() throws Exception {
    fill(target, Role.COPY);
    assertThatThrownBy(() -> Registrar.recover(target, options()))
        .isInstanceOf(RecoveryException.class)
        .hasMessageContaining("this machine has seen registry");
  }

  @Test
  void aMasterThatHasSeenNoMoreAcceptsTheSuccessor() throws Exception {
    Imported imported = fill(target, Role.SUCCESSOR);
    Registrar.recover(target, options()).close();
    Registrar.recover(target, options()).close();
    assertThatThrownBy(() -> Registrar.recover(old, options()))
        .as("from then on it knows the new one")
        .hasMessageContaining("this machine has seen registry " + imported.head().registry());
  }

  @Test
  void aMasterThatHasSeenMoreIsToldWhatIsLost() throws Exception {
    try (Registrar registrar = Registrar.recover(old, options())) {
      admit(registrar, "later");
    }
    long seen = old.read(TIMEOUT).version();
    fill(target, Role.SUCCESSOR);
    assertThatThrownBy(() -> Registrar.recover(target, options()))
        .isInstanceOf(RecoveryException.class)
        .hasMessageContainingAll(
            "as it was at version " + saved.version(),
            "has seen version " + seen,
            "lost",
            work.resolve(Witness.FILE_NAME).toString());
  }

  @Test
  void aCompleteImportCanBeRepeatedUntilARecordChanges() throws Exception {
    Imported first = fill(target, Role.SUCCESSOR);
    assertThat(fill(target, Role.SUCCESSOR)).isEqualTo(first);
    assertThatThrownBy(() -> fill(target, Role.COPY)).hasMessageContaining("not empty");

    try (Registrar leader = Registrar.recover(target, options())) {
      admit(leader, "later");
    }
    assertThatThrownBy(() -> fill(target, Role.SUCCESSOR)).hasMessageContaining("not empty");
  }

  @Test
  void nonEmptyTargetIsLeftUnchanged() throws Exception {
    long version = old.read(TIMEOUT).version();
    long epoch = old.read(TIMEOUT).epoch();
    assertThatThrownBy(() -> fill(old, Role.SUCCESSOR))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContainingAll("not empty", RegistryHead.of(source()).registry());
    assertThat(old.read(TIMEOUT).version()).isEqualTo(version);
    assertThat(old.read(TIMEOUT).epoch()).as("whoever leads was not fenced").isEqualTo(epoch);
  }

  /** Cut off after each of its commits in turn, it goes on there, and nobody leads a part. */
  @Test
  void interruptedImportResumesOnlyFromTheSameSource() throws Exception {
    for (int commits = 0; commits < 4; commits++) {
      ScriptedStorage broken = new ScriptedStorage(Capability.DURABLE);
      broken.usualBatch(new BatchSize(Limits.LEAST_BATCH_BYTES, 2));
      for (int i = 0; i < commits; i++) {
        broken.then((session, batch, timeout) -> session.commit(batch, timeout));
      }
      broken.thenFail(new UnavailableException("the disk is full"));
      assertThatThrownBy(() -> fill(broken, Role.COPY)).hasMessage("the disk is full");
      if (commits > 0) {
        RegistrarOptions any = RegistrarOptions.leading(options().master()).build();
        assertThatThrownBy(() -> Registrar.recover(broken, any))
            .hasMessageContaining("not active but IMPORTING");
        Registry before = saved;
        saved = new Registry(before.version() + 1, before.epoch(), before.records());
        assertThatThrownBy(() -> fill(broken, Role.COPY)).hasMessageContaining("rerun that import");
        saved = before;
      }
      int done = broken.committed.size();
      fill(broken, Role.SUCCESSOR);
      assertThat(broken.committed).as("nothing is written twice").hasSize(4);
      assertThat(done).isEqualTo(commits);
      Registry read =
          new RegistryReader(broken, RegistrarOptions.leading(options().master()).build()).read();
      assertThat(read.digest()).isEqualTo(saved.digest());
    }
  }

  @Test
  void aRecordThatTheTargetCannotTakeIsNamedBeforeAnythingIsWritten() throws Exception {
    try (Registrar registrar = Registrar.recover(old, options())) {
      String large = "x".repeat(Limits.LEAST_VALUE_BYTES);
      AgentInfo info = new AgentInfo("h", 5051, Map.of("large", large), Map.of());
      registrar.applyAndWait(new AdmitAgent("a9", info), Principal.MASTER).result();
      saved = registrar.registry();
      head = registrar.snapshot();
    }
    target.limits(Limits.LEAST);
    assertThatThrownBy(() -> fill(target, Role.COPY))
        .isInstanceOf(LimitExceededException.class)
        .hasMessageContaining("agent/a9");
    assertThat(target.read(TIMEOUT).epoch()).isZero();
  }
}
