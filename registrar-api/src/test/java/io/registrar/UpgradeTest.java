package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.internal.base.value.Formats;
import io.registrar.operation.RemoveFramework;
import io.registrar.operation.UpdateWeights;
import io.registrar.record.AuditEntry;
import io.registrar.record.MasterInfo;
import io.registrar.record.Weight;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A registry of this release, and the next one, which knows one more feature level. */
class UpgradeTest {
  private static final int NOW = Formats.NEWEST_LEVEL;
  private static final int NEXT = NOW + 1;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final ScriptedStorage storage = new ScriptedStorage();

  private Registrar lead(int newestLevel) throws Exception {
    return Registrar.recover(
        storage,
        RegistrarOptions.leading(new MasterInfo("m", "", "", "")).newestLevel(newestLevel).build());
  }

  private static Outcome<UpgradeStatus> finish(Registrar registrar) throws Exception {
    return registrar.finishUpgrade(new Principal("operator"), TIMEOUT);
  }

  private static void write(Registrar registrar, double weight) throws Exception {
    assertThat(
            registrar.applyAndWait(
                new UpdateWeights(List.of(new Weight("web", weight))), Principal.MASTER))
        .isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void releasesAlternateUntilTheUpgradeIsFinished() throws Exception {
    for (int program : new int[] {NOW, NEXT, NOW, NEXT}) {
      try (Registrar registrar = lead(program)) {
        write(registrar, storage.committed.size());
        assertThat(registrar.upgradeStatus())
            .isEqualTo(new UpgradeStatus(NOW, program, List.of(), Optional.empty()));
        assertThat(registrar.upgradeStatus().isFinished()).isEqualTo(program == NOW);
      }
    }
    assertThat(storage.upgradedTo).containsOnly(NOW);
    try (Registrar registrar = lead(NEXT)) {
      Outcome<UpgradeStatus> outcome = finish(registrar);
      assertThat(outcome).isInstanceOf(Outcome.Applied.class);
      assertThat(registrar.upgradeStatus().isFinished()).isTrue();
      assertThat(finish(registrar)).isInstanceOf(Outcome.Unchanged.class);
      write(registrar, 1);
      assertThat(registrar.registry().all(AuditEntry.TYPE))
          .filteredOn(entry -> entry.action().equals("upgrade finished"))
          .singleElement()
          .satisfies(entry -> assertThat(entry.principal()).isEqualTo("operator"));
    }
    assertThat(storage.upgradedTo).endsWith(NEXT);
    assertThatThrownBy(() -> lead(NOW))
        .isInstanceOf(RecoveryException.class)
        .hasMessageContaining("level " + NEXT)
        .hasMessageContaining("start a newer program");
    lead(NEXT).close();
  }

  @Test
  void aStorageThatKnowsOfAnOlderProgramKeepsItFromBeingFinished() throws Exception {
    lead(NOW).close();
    try (Registrar registrar = lead(NEXT)) {
      storage.olderMembers = List.of("member 3 is old");
      assertThat(finish(registrar))
          .isInstanceOfSatisfying(
              Outcome.Refused.class,
              refused -> assertThat(refused.reason()).contains("member 3 is old"));
      write(registrar, 2);
      assertThat(registrar.upgradeStatus().level()).isEqualTo(NOW);
    }
    lead(NOW).close();
  }

  @Test
  void uncommittedFinishHasNoEffect() throws Exception {
    lead(NOW).close();
    try (Registrar registrar = lead(NEXT)) {
      storage.thenFail(new UnavailableException("cut off"));
      assertThatThrownBy(() -> finish(registrar)).isInstanceOf(UnreachableException.class);
      write(registrar, 2);
      assertThat(registrar.upgradeStatus().level()).isEqualTo(NOW);
    }
    lead(NOW).close();
  }

  @Test
  void nextLeaderCompletesAnInterruptedStorageUpgrade() throws Exception {
    lead(NOW).close();
    try (Registrar registrar = lead(NEXT)) {
      storage.upgradesFail.add(new UnavailableException("cut off"));
      finish(registrar);
      assertThat(registrar.upgradeStatus())
          .isEqualTo(new UpgradeStatus(NEXT, NEXT, List.of(), Optional.of("cut off")));
      assertThat(registrar.upgradeStatus().isFinished()).isFalse();
      write(registrar, 3);
    }
    try (Registrar registrar = lead(NEXT)) {
      assertThat(storage.upgradedTo).endsWith(NEXT);
      assertThat(registrar.upgradeStatus().isFinished()).isTrue();
    }
  }

  @Test
  void newRegistryStartsAtItsCreatorsNewestLevel() throws Exception {
    try (Registrar registrar = lead(NEXT)) {
      assertThat(registrar.upgradeStatus().isFinished()).isTrue();
      assertThat(registrar.applyAndWait(new RemoveFramework("none"), Principal.MASTER))
          .isInstanceOf(Outcome.Refused.class);
    }
    assertThat(storage.upgradedTo).containsExactly(NEXT);
    assertThatThrownBy(() -> lead(NOW)).isInstanceOf(RecoveryException.class);
  }
}
