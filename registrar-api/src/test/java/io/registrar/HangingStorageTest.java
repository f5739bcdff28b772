package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistryMove.Place;
import io.registrar.ScriptedStorage.Gate;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Capability;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A storage that ignores its timeout holds neither a takeover nor a leader's changes for good. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class HangingStorageTest {
  private static final Duration SHORT = Duration.ofMillis(50);
  private static final RegistrarOptions OPTIONS =
      RegistrarOptions.leading(new MasterInfo("m1", "h", "", "1"))
          .fetchTimeout(SHORT)
          .storeTimeout(SHORT)
          .build();

  private final ScriptedStorage source = new ScriptedStorage(Capability.DURABLE);
  private final ScriptedStorage target = new ScriptedStorage(Capability.DURABLE);

  @Test
  void anAbandonedRecoveryThatWakesUpFencesNobody() throws Exception {
    Gate gate = new Gate();
    CompletableFuture<Thread> stuck = new CompletableFuture<>();
    Storage hanging =
        new ForwardingStorage(source) {
          @Override
          public Snapshot read(Duration timeout) throws StorageException {
            stuck.complete(Thread.currentThread());
            gate.pass();
            return super.read(timeout);
          }
        };
    assertThatThrownBy(() -> Registrar.recover(hanging, OPTIONS))
        .isInstanceOf(RecoveryException.class)
        .hasCauseInstanceOf(TimeoutException.class);

    try (Registrar next = Registrar.recover(source, OPTIONS)) {
      gate.open.countDown();
      stuck.get().join();
      assertThat(admit(next, "a1")).isInstanceOf(Outcome.Applied.class);
    }
  }

  @Test
  void aFirstCommitThatHangsEndsTheRecovery() {
    Gate gate = source.thenWait();
    assertThatThrownBy(() -> Registrar.recover(source, OPTIONS))
        .hasMessageContaining("the storage has not answered");
    gate.open.countDown();
  }

  @Test
  void aLastCopyThatHangsIsGivenUpAndTheLeaderLeadsOn() throws Exception {
    try (Registrar leader = Registrar.recover(source, OPTIONS)) {
      target.then(
          (session, batch, timeout) -> {
            leader.apply(admission("meanwhile"), Principal.MASTER).join();
            return session.commit(batch, timeout);
          });
      Gate gate = target.thenWait();

      assertThatThrownBy(() -> move().run(leader)).hasMessageContaining("was not moved");
      assertThat(admit(leader, "a1")).isInstanceOf(Outcome.Applied.class);
      gate.open.countDown();
    }
  }

  @Test
  void anActivationThatHangsEndsTheTerm() throws Exception {
    try (Registrar leader = Registrar.recover(source, OPTIONS)) {
      target.then((session, batch, timeout) -> session.commit(batch, timeout));
      Gate gate = target.thenWait();

      assertThatThrownBy(() -> move().run(leader)).hasMessageContaining("could not be activated");
      assertThat(leader.terminated().join().explanation()).contains("run the move again");
      gate.open.countDown();
    }
  }

  private RegistryMove move() {
    return new RegistryMove(target, new Place("new", "--registry=new"), Progress.NONE, SHORT);
  }

  private static AdmitAgent admission(String id) {
    return new AdmitAgent(id, new AgentInfo("h", 5051, Map.of(), Map.of()));
  }

  private static Outcome<?> admit(Registrar registrar, String id) throws Exception {
    return registrar.applyAndWait(admission(id), Principal.MASTER);
  }
}
