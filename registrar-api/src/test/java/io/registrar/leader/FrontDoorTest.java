package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.ClaimingStorage;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.RecoveryException;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.memory.InMemoryStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.spi.Capability;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FrontDoorTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  record Flag(String name, String value) {
    static final RecordType<Flag> TYPE = RecordType.json("flag", Flag.class, Flag::name);
  }

  @TempDir Path work;
  private final SharedMemory memory = new SharedMemory();

  private static Operation<String> set(String value) {
    return edit -> {
      edit.put(Flag.TYPE, new Flag("colour", value));
      return value;
    };
  }

  private static Storage durable() {
    return new ClaimingStorage(new InMemoryStorage(), Capability.DURABLE);
  }

  @Test
  void oneInstanceWaitsUntilItLeadsAndGetsResultsWithoutACast() throws Exception {
    try (var elector =
        LeaderElector.on("in_memory", work, Map.of()).types(Flag.TYPE).version("2.1").start()) {
      Registrar registrar = elector.awaitLead(LONG);
      assertThat(registrar.applyAndWait(set("blue")).result()).isEqualTo("blue");
      assertThat(registrar.apply(set("blue")).get().result()).isEqualTo("blue");
      Outcome<String> refused =
          registrar.applyAndWait(
              edit -> {
                throw new Refusal(Refusal.Cause.CONFLICT, "it is taken");
              });
      assertThatThrownBy(refused::result)
          .hasMessage("it is taken")
          .isInstanceOfSatisfying(
              Refusal.class,
              it ->
                  assertThat(it.cause()).isEqualTo(Refusal.Cause.CONFLICT).isEqualTo(it.reason()));
      assertThat(registrar.master().version()).isEqualTo("2.1");
    }
  }

  @Test
  void anEmptiedStorageIsRefusedWithoutAnybodyAskingForAWitness() throws Exception {
    try (var elector = LeaderElector.on("own", work, FrontDoorTest::durable).start()) {
      elector.awaitLead(LONG);
    }
    try (var elector = LeaderElector.on("own", work, FrontDoorTest::durable).start()) {
      assertThatThrownBy(() -> elector.awaitLead(LONG))
          .hasMessageContaining("the registry storage is empty")
          .hasCauseInstanceOf(RecoveryException.class);
    }
    try (var elector = LeaderElector.on("other", work, FrontDoorTest::durable).start()) {
      assertThat(elector.ended().get().cause().orElseThrow())
          .isInstanceOf(RecoveryException.class)
          .hasMessageContaining("are in the registry storage 'own'");
    }
  }

  @Test
  void theWorkDirectoryIsCreatedForAStorageOfOnesOwnToo() throws Exception {
    Path missing = work.resolve("not/yet");
    try (var elector = LeaderElector.on("own", missing, FrontDoorTest::durable).start()) {
      elector.awaitLead(LONG);
    }
    assertThat(missing.resolve("registry.witness")).isRegularFile();
  }

  @Test
  void aMasterSaysThatItWaitsForItsAddress() throws Exception {
    CompletableFuture<String> address = new CompletableFuture<>();
    try (var elector = LeaderElector.on("memory", work, memory::open).address(address).start()) {
      assertThat(elector.health().explanation()).contains("waits for its address");
      address.complete("http://127.0.0.1:1");
      elector.awaitLead(LONG);
    }
  }

  @Test
  void aReservedKindIsRefused() {
    var master = RecordType.json("master", Flag.class, Flag::name);
    assertThatThrownBy(LeaderElector.on("in_memory", work, Map.of()).types(master)::start)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("'master' is reserved", "my-master");
  }

  @Test
  @Tag("slow")
  void aStandbyIsInOrderOnlyWhileItCanConfirmItsCopy() throws Exception {
    AtomicBoolean cutOff = new AtomicBoolean();
    StorageSource cuttable =
        () ->
            new ForwardingStorage(memory.open()) {
              @Override
              public Snapshot read(Duration timeout) throws StorageException {
                if (cutOff.get()) {
                  throw new UnavailableException("the network is down");
                }
                return super.read(timeout);
              }
            };
    try (var leader = LeaderElector.on("memory", work, memory::open).start()) {
      leader.awaitLead(LONG);
      try (var standby =
          LeaderElector.on("memory", work, cuttable).copyAge(Duration.ZERO).start()) {
        await().atMost(LONG).until(() -> standby.health().isInOrder());
        assertThatThrownBy(() -> standby.awaitLead(Duration.ofMillis(1)))
            .hasMessageContaining("it stands by");
        cutOff.set(true);
        await().atMost(LONG).until(() -> !standby.health().isInOrder());
        assertThat(standby.health().explanation())
            .contains("cannot reach its storage: the network is down");
        cutOff.set(false);
        await().atMost(LONG).until(() -> standby.health().isInOrder());
        assertThat(leader.health().isInOrder()).isTrue();
      }
    }
  }

  @Test
  void anObserverThatComesLateHearsOfTheRecoveryAndOfCommitsUntilItLeaves() throws Exception {
    List<String> heard = new CopyOnWriteArrayList<>();
    try (var elector = LeaderElector.on("in_memory", work, Map.of()).types(Flag.TYPE).start()) {
      Registrar registrar = elector.awaitLead(LONG);
      Watch observing =
          elector.observe(
              new RegistrarObserver() {
                @Override
                public void recovered(Duration fetch, long records, long bytes) {
                  heard.add("recovered");
                }

                @Override
                public void answered(BatchReport report) {
                  heard.add("answered");
                }
              });
      registrar.applyAndWait(set("blue")).result();
      await().until(() -> heard.size() == 2);
      observing.close();
      registrar.applyAndWait(set("red")).result();
    }
    assertThat(heard).containsExactly("recovered", "answered");
  }
}
