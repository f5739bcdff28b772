package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.ClaimingStorage;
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
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A standby's witness tracks the registry's identity and version even if nobody reads records. */
class StandbyWitnessTest {
  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  @ParameterizedTest
  @EnumSource(names = {"CHANGES", "SHARED"})
  @Tag("slow")
  void itsWitnessKeepsUpWithAndWithoutAChangeFeed(Capability ability) throws Exception {
    CompletableFuture<Registrar> leads = new CompletableFuture<>();
    Witness witness = Witness.in(work.resolve("m2"), "shared");
    try (LeaderElector first = on("m1", memory::open).listener(leads::complete).start()) {
      Registrar leader = leads.get(30, TimeUnit.SECONDS);
      try (LeaderElector standby = on("m2", () -> durable(memory.open(), ability)).start()) {
        for (String id : new String[] {"a1", "a2", "a3"}) {
          AgentInfo info = new AgentInfo("h", 5051, Map.of(), Map.of());
          leader.applyAndWait(new AdmitAgent(id, info), Principal.MASTER).result();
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
    Witness witness = Witness.in(Files.createDirectory(work.resolve("m2")), "shared");
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("m2", "h", "m2", "1")).witness(witness).build();
    Registrar.recover(durable(new SharedMemory().open(), ability), options).close();
    CompletableFuture<Registrar> leads = new CompletableFuture<>();
    try (LeaderElector first = on("m1", memory::open).listener(leads::complete).start()) {
      leads.get(30, TimeUnit.SECONDS);
      try (LeaderElector standby = on("m2", () -> durable(memory.open(), ability)).start()) {
        await()
            .atMost(Duration.ofSeconds(30))
            .until(() -> standby.health().explanation().contains("registrar accept-loss"));
      }
    }
  }

  @Test
  @Tag("slow")
  void anIdleLeaderFindsOutThatItsStorageWasTakenAway() throws Exception {
    CompletableFuture<Registrar> leads = new CompletableFuture<>();
    try (LeaderElector first = on("m1", memory::open).listener(leads::complete).start()) {
      Registrar idle = leads.get(30, TimeUnit.SECONDS);
      memory.open().acquire("a tool", Floor.NONE, Duration.ofSeconds(1)).close();
      assertThat(idle.terminated()).succeedsWithin(Duration.ofSeconds(60));
    }
  }

  private ElectorBuilder on(String name, StorageSource source) {
    return LeaderElector.on("shared", work.resolve(name), source).address(name);
  }

  private static Storage durable(Storage storage, Capability ability) {
    return new ClaimingStorage(storage, Capability.DURABLE, Capability.ELECTION, ability);
  }
}
