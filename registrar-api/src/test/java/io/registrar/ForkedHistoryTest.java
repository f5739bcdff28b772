package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolled-back storage that another master has led past the lost versions is still refused. */
class ForkedHistoryTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @TempDir private Path first;
  @TempDir private Path second;

  /** With one term the dump is from its middle; with two, from between them. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void untilTheLossIsAccepted(int terms) throws Exception {
    ScriptedStorage real = new ScriptedStorage(Capability.DURABLE);
    lead(real, first, terms == 1 ? 3 : 0);
    if (terms == 2) {
      lead(real, first, 3);
    }
    ScriptedStorage restored = new ScriptedStorage(Capability.DURABLE);
    try (StorageSession session = restored.acquire("dump", Floor.NONE, TIMEOUT)) {
      session.snapshot().close();
      session.commit(real.committed.get(0), TIMEOUT);
    }
    lead(restored, second, 10);

    RecoveryException refusal =
        catchThrowableOfType(RecoveryException.class, () -> lead(restored, first, 0));
    assertThat(refusal).hasMessageContaining("went on with other commits after version 1");
    assertThat(refusal.loss().orElseThrow().acceptIn(restored, TIMEOUT)).isTrue();
    assertThat(refusal.loss().orElseThrow().acceptIn(restored, TIMEOUT)).isFalse();
    lead(restored, first, 0);
    lead(restored, second, 0);
  }

  private static void lead(Storage storage, Path work, int agents) throws Exception {
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("m", "h", "", "1"))
            .witness(Witness.in(work, "scripted"))
            .build();
    try (Registrar registrar = Registrar.recover(storage, options)) {
      for (int i = 0; i < agents; i++) {
        AgentInfo info = new AgentInfo("h", 5051, Map.of(), Map.of());
        registrar.applyAndWait(new AdmitAgent("a" + i, info), Principal.MASTER).result();
      }
    }
  }
}
