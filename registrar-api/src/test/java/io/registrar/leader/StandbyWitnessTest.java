package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.Witness;
import io.registrar.memory.SharedMemory;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A standby that nobody asks for records still knows its registry and how far that has come. */
class StandbyWitnessTest {
  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  @ParameterizedTest
  @EnumSource(names = {"CHANGES", "SHARED"})
  void itsWitnessKeepsUpWithAndWithoutAChangeFeed(Capability ability) throws Exception {
    CompletableFuture<Registrar> leads = new CompletableFuture<>();
    Witness witness = Witness.in(work, "shared");
    try (LeaderElector first =
        LeaderElector.start(
            memory::open, LeaderOptions.of(master("m1").build()), leads::complete)) {
      Registrar leader = leads.get(30, TimeUnit.SECONDS);
      try (LeaderElector standby =
          LeaderElector.start(
              () -> durable(memory.open(), ability),
              LeaderOptions.of(master("m2").witness(witness).build()),
              registrar -> {})) {
        for (String id : new String[] {"a1", "a2", "a3"}) {
          AgentInfo info = new AgentInfo("h", 5051, Map.of(), Map.of());
          leader.applyAndWait(new AdmitAgent(id, info), Principal.MASTER);
          String version = "\"version\":" + leader.registry().version() + ",";
          await()
              .atMost(Duration.ofSeconds(30))
              .ignoreException(NoSuchFileException.class)
              .until(() -> Files.readString(witness.file()).contains(version));
        }
        assertThat(standby.registrar()).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CHANGES", "SHARED"})
  void aStandbyThatWouldRefuseSaysSoInItsHealth(Capability ability) throws Exception {
    RegistrarOptions options = master("m2").witness(Witness.in(work, "shared")).build();
    Registrar.recover(durable(new SharedMemory().open(), ability), options).close();
    CompletableFuture<Registrar> leads = new CompletableFuture<>();
    try (LeaderElector first =
        LeaderElector.start(
            memory::open, LeaderOptions.of(master("m1").build()), leads::complete)) {
      leads.get(30, TimeUnit.SECONDS);
      try (LeaderElector standby =
          LeaderElector.start(
              () -> durable(memory.open(), ability), LeaderOptions.of(options), registrar -> {})) {
        await()
            .atMost(Duration.ofSeconds(30))
            .until(() -> standby.health().explanation().contains("registrar accept-loss"));
      }
    }
  }

  @Test
  void anIdleLeaderFindsOutThatItsStorageWasTakenAway() throws Exception {
    CompletableFuture<Registrar> leads = new CompletableFuture<>();
    try (LeaderElector first =
        LeaderElector.start(
            memory::open, LeaderOptions.of(master("m1").build()), leads::complete)) {
      Registrar idle = leads.get(30, TimeUnit.SECONDS);
      memory.open().acquire("a tool", Floor.NONE, Duration.ofSeconds(1)).close();
      assertThat(idle.terminated()).succeedsWithin(Duration.ofSeconds(60));
    }
  }

  private static RegistrarOptions.Builder master(String id) {
    return RegistrarOptions.leading(new MasterInfo(id, "h", id, "1"));
  }

  private static Storage durable(Storage storage, Capability ability) {
    return new ForwardingStorage(storage) {
      @Override
      public Set<Capability> capabilities() {
        return EnumSet.of(Capability.DURABLE, Capability.ELECTION, ability);
      }
    };
  }
}
