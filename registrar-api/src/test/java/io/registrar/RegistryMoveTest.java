package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistryMove.Moved;
import io.registrar.RegistryMove.Place;
import io.registrar.internal.registrar.witness.WitnessFile;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.FencedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Limits;
import io.registrar.spi.Storage;
import io.registrar.spi.UnavailableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A registry moves whole, and is led at one place at most, wherever it is cut off. */
class RegistryMoveTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Place NEW = new Place("new", "--registry=new");
  private static final Place OLD = new Place("old", "--registry=old");

  @TempDir private Path work;
  private final ScriptedStorage old = new ScriptedStorage(Capability.DURABLE);
  private final ScriptedStorage target = small();

  private static ScriptedStorage small() {
    ScriptedStorage storage = new ScriptedStorage(Capability.DURABLE);
    storage.usualBatch(new BatchSize(Limits.LEAST_BATCH_BYTES, 2));
    return storage;
  }

  private RegistrarOptions in(String backend) {
    return in(work, backend);
  }

  private static RegistrarOptions in(Path work, String backend) {
    return RegistrarOptions.leading(new MasterInfo("m" + System.nanoTime(), "h", "", "1"))
        .witness(Witness.in(work, backend))
        .build();
  }

  private static void admit(Registrar registrar, String... ids) throws Exception {
    for (String id : ids) {
      AgentInfo info = new AgentInfo("h", 5051, Map.of(), Map.of());
      registrar.applyAndWait(new AdmitAgent(id, info), Principal.MASTER).result();
    }
  }

  private static RegistryMove move(Storage to) {
    return new RegistryMove(to, NEW, Progress.NONE, TIMEOUT);
  }

  private static Stream<String> agents(Registrar registrar) {
    return registrar.registry().all(Agent.TYPE).map(Agent::id);
  }

  private static RegistryState state(Storage storage) throws Exception {
    return RegistryHead.of(storage.read(TIMEOUT)).state();
  }

  @Test
  void theRegistryGoesOnAtItsNewPlaceAndTheOldOneTellsWhere() throws Exception {
    Registrar leader = Registrar.recover(old, in("old"));
    admit(leader, "a1", "a2", "a3");
    Moved moved = move(target).run(leader);
    Termination end = leader.terminated().join();
    assertThat(end.explanation()).contains("has moved to --registry=new");
    assertThat(end.cause()).containsInstanceOf(IncompatibleException.class);
    assertThat(RegistryMovedException.in(end.cause().orElseThrow())).isPresent();
    assertThat(moved.records()).isEqualTo(4);
    assertThatThrownBy(() -> admit(leader, "a4")).isInstanceOf(RegistrarEndedException.class);
    assertThatThrownBy(() -> Registrar.recover(old, plain()))
        .hasMessageContaining("not active but MOVED (to --registry=new)");
    try (Registrar next = Registrar.recover(target, in("new"))) {
      assertThat(agents(next)).containsExactly("a1", "a2", "a3");
      assertThat(next.registry().version()).isGreaterThan(RegistryImport.AHEAD);
    }
    assertThatThrownBy(() -> new MovedRegistry(old, target, TIMEOUT).takeBack(OLD))
        .hasMessageContaining("a master has led the registry in the target");
    assertThat(state(target)).isEqualTo(RegistryState.ACTIVE);
  }

  private static RegistrarOptions plain() {
    return RegistrarOptions.leading(new MasterInfo("m", "h", "", "1")).build();
  }

  /** It stood by meanwhile, or was away: its witness knows the old place. */
  @Test
  void anotherMachineLearnsOfTheMoveAtItsOldPlace(@TempDir Path other) throws Exception {
    Registrar leader = Registrar.recover(old, in("old"));
    admit(leader, "a1");
    leader.close();
    Files.copy(work.resolve(Witness.FILE_NAME), other.resolve(Witness.FILE_NAME));
    move(target).run(Registrar.recover(old, in("old")));
    Witness there = Witness.in(other, "new");
    assertThatThrownBy(new WitnessFile(there)::lastInThisBackend)
        .hasMessageContaining("choose the storage 'old'");
    RegistrarOptions before =
        RegistrarOptions.leading(plain().master()).witness(Witness.in(other, "old")).build();
    assertThatThrownBy(() -> Registrar.recover(old, before))
        .hasMessageContainingAll("other masters cannot share this storage", "now points to");
    RegistrarOptions after = RegistrarOptions.leading(plain().master()).witness(there).build();
    Registrar.recover(target, after).close();
  }

  /**
   * Its witness names the old place, and the registry at the new one says that it comes from there.
   */
  @Test
  void aMachineThatWasOffKnowsTheRegistryAtItsNewPlace(@TempDir Path other) throws Exception {
    Registrar.recover(old, in(other, "old")).close();
    move(target).run(Registrar.recover(old, in("old")));
    ScriptedStorage foreign = new ScriptedStorage(Capability.DURABLE);
    assertThatThrownBy(() -> Registrar.recover(foreign, in(other, "new")))
        .as("an empty one")
        .hasMessageContainingAll("are in the registry storage 'old'", "choose the storage 'old'");
    Registrar.recover(foreign, plain()).close();
    assertThatThrownBy(() -> Registrar.recover(foreign, in(other, "new")))
        .as("another one")
        .hasMessageContainingAll("are in the registry storage 'old'", "choose the storage 'old'");
    Registrar.recover(target, in(other, "new")).close();
    assertThat(new WitnessFile(Witness.in(other, "new")).otherBackend()).isEmpty();
  }

  /** What comes in while changes are held is part of the move, or told that nothing was changed. */
  @Test
  void nothingThatIsAcknowledgedMeanwhileIsLost() throws Exception {
    Registrar leader = Registrar.recover(old, in("old"));
    AtomicInteger acknowledged = new AtomicInteger();
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(
            () -> {
              try {
                for (int i = 0; i < 1_000_000; i++) {
                  admit(leader, "a" + i);
                  acknowledged.incrementAndGet();
                }
              } catch (RegistrarEndedException e) {
                assertThat(e).hasMessageContaining("has moved");
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
            });
    while (acknowledged.get() < 50) {
      Thread.onSpinWait();
    }
    ScriptedStorage fast = new ScriptedStorage(Capability.DURABLE);
    move(fast).run(leader);
    load.get();
    try (Registrar next = Registrar.recover(fast, in("new"))) {
      assertThat(agents(next).count()).isEqualTo(acknowledged.get());
    }
  }

  /** The target fails at each of its commits in turn, the last of which makes it active. */
  @Test
  void interruptedMoveIsFinishedByARerun() throws Exception {
    for (int commits = 0; commits < 4; commits++) {
      ScriptedStorage from = new ScriptedStorage(Capability.DURABLE);
      ScriptedStorage to = small();
      Registrar leader = Registrar.recover(from, plain());
      admit(leader, "a1", "a2", "a3", "a4");
      for (int i = 0; i < commits; i++) {
        to.then((session, batch, timeout) -> session.commit(batch, timeout));
      }
      to.thenFail(new UnavailableException("the disk is full"));
      assertThatThrownBy(() -> move(to).run(leader)).as("after %d commits", commits);
      if (commits > 0) {
        assertThatThrownBy(() -> Registrar.recover(to, plain()))
            .hasMessageContaining("not active but IMPORTING");
      }
      if (MovedRegistry.hasLeft(from, TIMEOUT)) {
        assertThat(commits).isEqualTo(3);
        assertThat(state(to)).isEqualTo(RegistryState.IMPORTING);
        new MovedRegistry(from, to, TIMEOUT).finish();
        new MovedRegistry(from, to, TIMEOUT).finish();
      } else {
        admit(leader, "a5");
        move(to).run(leader);
      }
      assertThat(state(from)).isEqualTo(RegistryState.MOVED);
      try (Registrar next = Registrar.recover(to, plain())) {
        assertThat(agents(next)).contains("a1", "a2", "a3", "a4");
      }
    }
  }

  @Test
  void moveCanBeUndoneBeforeTheTargetIsLed() throws Exception {
    Registrar leader = Registrar.recover(old, in("old"));
    admit(leader, "a1");
    move(target).run(leader);
    MovedRegistry both = new MovedRegistry(old, target, TIMEOUT);
    target.thenFail(new UnavailableException("away"));
    assertThatThrownBy(() -> both.takeBack(OLD)).hasMessage("away");
    assertThat(List.of(state(old), state(target)))
        .containsExactly(RegistryState.MOVED, RegistryState.ACTIVE);
    old.thenFail(new UnavailableException("away"));
    assertThatThrownBy(() -> both.takeBack(OLD)).hasMessage("away");
    assertThat(List.of(state(old), state(target)))
        .containsExactly(RegistryState.MOVED, RegistryState.MOVED);
    both.takeBack(new Place("old", "--registry=old --zk=zk://me:hunter2@host/a"));
    assertThat(List.of(state(old), state(target)))
        .containsExactly(RegistryState.ACTIVE, RegistryState.MOVED);
    assertThatThrownBy(() -> Registrar.recover(target, plain()))
        .hasMessageContaining("zk://...@host/a")
        .hasMessageContainingAll("back to --registry=old", "start this master with those settings");
    assertThat(new WitnessFile(Witness.in(work, "old")).otherBackend())
        .as("this machine had been told of the new place")
        .contains("new");
    try (Registrar again = Registrar.recover(old, in("old"))) {
      assertThat(agents(again)).containsExactly("a1");
    }
  }

  @Test
  void aMoveIsNotTakenBackOnceTheRegistryHasGoneFurther() throws Exception {
    move(target).run(Registrar.recover(old, plain()));
    ScriptedStorage third = small();
    move(third).run(Registrar.recover(target, plain()));
    assertThatThrownBy(() -> new MovedRegistry(old, target, TIMEOUT).takeBack(OLD))
        .hasMessageContaining("a master has led the registry in the target");
    assertThat(List.of(state(old), state(target), state(third)))
        .containsExactly(RegistryState.MOVED, RegistryState.MOVED, RegistryState.ACTIVE);
  }

  @Test
  void aTargetThatHoldsSomethingIsLeftAsItIsAndTheLeaderLeadsOn() throws Exception {
    Registrar.recover(target, plain()).close();
    long epoch = target.read(TIMEOUT).epoch();
    try (Registrar leader = Registrar.recover(old, in("old"))) {
      assertThatThrownBy(() -> move(target).run(leader)).hasMessageContaining("not empty");
      admit(leader, "a1");
    }
    assertThat(target.read(TIMEOUT).epoch()).isEqualTo(epoch);
  }

  @Test
  void finishingAgainOrAtTheWrongTargetFencesNoLeader() throws Exception {
    move(target).run(Registrar.recover(old, plain()));
    ScriptedStorage foreign = small();
    try (Registrar next = Registrar.recover(target, plain());
        Registrar unrelated = Registrar.recover(foreign, plain())) {
      new MovedRegistry(old, target, TIMEOUT).finish();
      assertThatThrownBy(() -> new MovedRegistry(old, foreign, TIMEOUT).finish())
          .isInstanceOf(IncompatibleException.class);
      assertThat(target.read(TIMEOUT).epoch()).isEqualTo(next.registry().epoch());
      assertThat(foreign.read(TIMEOUT).epoch()).isEqualTo(unrelated.registry().epoch());
    }
  }

  /** The same master leads throughout, so all three storages hold the same records. */
  @Test
  void finishingDoesNotReactivateATargetThatHasMovedOn() throws Exception {
    move(target).run(Registrar.recover(old, plain()));
    move(small()).run(Registrar.recover(target, plain()));
    assertThatThrownBy(() -> new MovedRegistry(old, target, TIMEOUT).finish())
        .hasMessageContaining("has since moved to --registry=new");
    assertThat(state(target)).isEqualTo(RegistryState.MOVED);
  }

  @Test
  void aStandbyIsToldToUseASharedTargetWithItsOwnDirectory(@TempDir Path other) throws Exception {
    move(new ScriptedStorage(Capability.DURABLE, Capability.SHARED))
        .run(Registrar.recover(old, plain()));

    assertThatThrownBy(() -> new RegistryReader(old, in(other, "old")).check())
        .hasMessageContaining("start this master with those settings; each master keeps its own");
    assertThatThrownBy(() -> Registrar.recover(target, in(other, "new")))
        .as("the move is recorded without an earlier witness")
        .hasMessageContaining("the registry storage is empty");
  }

  @Test
  void aDurableRegistryDoesNotMoveIntoMemory() throws Exception {
    try (Registrar leader = Registrar.recover(old, plain())) {
      assertThatThrownBy(() -> move(new ScriptedStorage()).run(leader))
          .hasMessageContaining("not durable");
      admit(leader, "a1");
    }
  }

  @Test
  void aCommitOfAnInterruptedUndoCannotLandAfterTheMoveIsFinished() throws Exception {
    move(target).run(Registrar.recover(old, plain()));
    MovedRegistry both = new MovedRegistry(old, target, TIMEOUT);
    old.then(
        (session, batch, timeout) -> {
          both.finish();
          return session.commit(batch, timeout);
        });

    assertThatThrownBy(() -> both.takeBack(OLD)).isInstanceOf(FencedException.class);
    assertThat(List.of(state(old), state(target)))
        .containsExactly(RegistryState.MOVED, RegistryState.ACTIVE);
  }
}
