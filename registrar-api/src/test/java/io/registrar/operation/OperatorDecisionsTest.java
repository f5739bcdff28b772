package io.registrar.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.AgentInfo;
import io.registrar.record.Machine;
import io.registrar.record.MachineId;
import io.registrar.record.MasterInfo;
import io.registrar.record.Unavailability;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Limits;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;
import io.registrar.testing.TestRegistrar;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator's decision holds, and can be made, whatever the agent sends. */
class OperatorDecisionsTest {
  private static AgentInfo info(String host, int padding) {
    return new AgentInfo(host, 1, Map.of("x", "x".repeat(padding)), Map.of());
  }

  /** On ZooKeeper a value may be nearly as large as a batch. */
  @ParameterizedTest
  @ValueSource(ints = {256 << 10, (512 << 10) - 600})
  void theLargestAgentLeavesRoomForEveryDecision(int maxValue) throws Exception {
    Storage storage =
        new ForwardingStorage(new InMemoryStorage()) {
          @Override
          public Limits limits() {
            return new Limits(maxValue, 512 << 10, 4_000);
          }

          @Override
          public BatchSize usualBatch() {
            return BatchSize.largest(limits());
          }
        };
    MasterInfo me = new MasterInfo("m", "h", "", "test");
    try (Registrar registrar = Registrar.recover(storage, RegistrarOptions.leading(me).build())) {
      int padding = 0;
      for (int step = 1 << 19; step > 0; step /= 2) {
        RegisterAgent larger = new RegisterAgent("a", info("h".repeat(255), padding + step));
        padding +=
            registrar.applyAndWait(larger, Principal.MASTER) instanceof Outcome.Applied ? step : 0;
      }
      assertThat(padding).isGreaterThan(250 << 10);
      Duration longest = Duration.ofSeconds(Long.MAX_VALUE, 999_999_999);
      for (Operation<?> decision :
          List.of(
              new DrainAgent("a", Optional.of(longest), DrainAgent.Then.KEEP),
              new MarkAgentUnreachable("a", Instant.MAX),
              new MarkAgentGone("a", Instant.MAX))) {
        assertThat(registrar.applyAndWait(decision, Principal.MASTER).getClass())
            .as("%s", decision)
            .isEqualTo(Outcome.Applied.class);
      }
    }
  }

  @Test
  void noAgentReturnsOnAMachineThatIsDown() {
    try (TestRegistrar registrar = TestRegistrar.of()) {
      registrar.apply(new AdmitAgent("away", info("down", 0)));
      registrar.apply(new MarkAgentUnreachable("away", Instant.EPOCH));
      registrar.apply(new AdmitAgent("other", info("up", 0)));
      MachineId id = new MachineId(Optional.of("down"), Optional.empty());
      Unavailability always = new Unavailability(Instant.EPOCH, Optional.empty());
      registrar.apply(
          edit -> {
            edit.put(Machine.TYPE, new Machine(id, Machine.Mode.DOWN, "default", 0, always));
            return id;
          });
      for (Operation<?> entry :
          List.of(
              new MarkAgentReachable("away", info("down", 0)),
              new MarkAgentReachable("new", info("down", 0)),
              new RegisterAgent("other", info("down", 0)))) {
        assertThat(registrar.refuse(entry).cause()).isEqualTo(Refusal.Cause.FORBIDDEN);
      }
    }
  }
}
