package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistryMove.Place;
import io.registrar.internal.base.value.Formats;
import io.registrar.internal.registrar.header.FencedHead;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.BatchSize;
import io.registrar.spi.Capability;
import io.registrar.spi.ClosedException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An import or a move activates no target that is incomplete, or that another step has overtaken.
 */
class FaultyCopyTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Place PLACE = new Place("any", "--registry=any");
  private static final RecordType<Item> ITEMS = RecordType.json("item", Item.class, Item::id);

  record Item(String id, String text) {}

  enum Copy {
    IMPORT,
    MOVE
  }

  private final ScriptedStorage old = new ScriptedStorage(Capability.DURABLE);
  private final ScriptedStorage target = new ScriptedStorage(Capability.DURABLE);
  private final MovedRegistry both = new MovedRegistry(old, target, TIMEOUT);
  @AutoClose private Registrar leader;

  @BeforeEach
  void leadFiveItems() throws Exception {
    leader = lead(old, "first");
    put(5, "text");
  }

  @ParameterizedTest
  @EnumSource
  void aTargetThatLosesRecordsIsNotActivated(Copy how) throws Exception {
    target.then(
        (session, batch, timeout) ->
            session.commit(Batch.of(batch.header()).delete(ITEMS.key("i0")).build(), timeout));

    assertThatThrownBy(() -> copy(how)).isInstanceOf(DamagedException.class);

    assertStates(RegistryState.ACTIVE, RegistryState.IMPORTING);
  }

  @ParameterizedTest
  @EnumSource
  void largeRecordsComeInBatchesThatTheTargetTakes(Copy how) throws Exception {
    put(5, "x".repeat(4_000));
    target.usualBatch(new BatchSize(10_000, 100));

    copy(how);

    assertThat(target.committed).allMatch(it -> it.puts().size() <= 3);
  }

  @Test
  void aTargetThatCatchesUpAfterSomeRoundsIsActivated() throws Exception {
    put(600, "text");
    AtomicInteger rounds = new AtomicInteger();
    Progress busy =
        (done, all) -> {
          if (rounds.incrementAndGet() < 4) {
            put(600, "round " + rounds);
          }
        };

    new RegistryMove(target, PLACE, busy, TIMEOUT).run(leader);

    assertStates(RegistryState.MOVED, RegistryState.ACTIVE);
  }

  @Test
  void aTargetThatNeverCatchesUpIsGivenUp() throws Exception {
    put(600, "text");
    AtomicInteger rounds = new AtomicInteger();
    Progress busy = (done, all) -> put(600, "round " + Math.min(rounds.incrementAndGet(), 50));

    assertThatThrownBy(() -> new RegistryMove(target, PLACE, busy, TIMEOUT).run(leader))
        .hasMessageContaining("cannot keep up");

    assertStates(RegistryState.ACTIVE, RegistryState.IMPORTING);
  }

  @Test
  void aMoveThatFailsLeavesNoSessionOpen() {
    CompletableFuture<StorageSession> used = new CompletableFuture<>();
    target.then(
        (session, batch, timeout) -> {
          used.complete(session);
          throw new UnavailableException("away");
        });

    assertThatThrownBy(() -> copy(Copy.MOVE)).hasMessage("away");

    assertThatThrownBy(() -> used.join().confirm(TIMEOUT)).isInstanceOf(ClosedException.class);
  }

  @Test
  void aMoveDoesNotOverwriteAnInterruptedImport() {
    interruptBeforeActivation(Copy.IMPORT);

    assertThatThrownBy(() -> copy(Copy.MOVE)).hasMessageContaining("not empty");
  }

  @Test
  void aMoveDoesNotOverwriteTheInterruptedMoveOfAnotherRegistry() throws Exception {
    interruptBeforeActivation(Copy.MOVE);

    try (Registrar other = lead(new ScriptedStorage(), "other")) {
      assertThatThrownBy(() -> move(other, target)).hasMessageContaining("not empty");
    }
  }

  @Test
  void aHalfFilledTargetIsNoSource() {
    interruptBeforeActivation(Copy.IMPORT);

    assertThatThrownBy(importing(target, new ScriptedStorage())::run)
        .hasMessageContaining("incomplete");
  }

  @Test
  void aSourceOfANewerLevelIsNotImported() throws Exception {
    try (FencedHead fenced = FencedHead.acquire(old, "a newer release", Floor.NONE, TIMEOUT)) {
      fenced.replace(fenced.header().raisedTo(Formats.NEWEST_LEVEL + 1));
    }

    assertThatThrownBy(() -> copy(Copy.IMPORT)).hasMessageContaining("use a newer program");
  }

  @Test
  void aSourceThatHasMovedIsImportedOnlyWithTheLossOfItsTarget() throws Exception {
    copy(Copy.MOVE);
    RegistryImport restore = importing(old, new ScriptedStorage());
    RegistryLoss loss = header(old).successor().loss();

    assertThatThrownBy(restore::run).hasMessageContaining("--accept_loss=" + loss);
    assertThatThrownBy(restore.accepting(new RegistryLoss("other", 1, 1))::run)
        .hasMessageContaining("has moved");
    assertThat(restore.accepting(loss).run().version())
        .isGreaterThan(loss.version() + RegistryImport.AHEAD);
  }

  @Test
  void aRepeatedImportDoesNotPretendToHaveAcceptedALoss() throws Exception {
    copy(Copy.IMPORT);

    assertThatThrownBy(importing(old, target).accepting(new RegistryLoss("other", 1, 1))::run)
        .hasMessageContaining("not empty");
  }

  @Test
  void aMoveIsNotFinishedInATargetThatHasLostARecordSince() throws Exception {
    interruptBeforeActivation(Copy.MOVE);
    try (StorageSession session = target.acquire("tamperer", Floor.NONE, TIMEOUT)) {
      Header header = session.snapshot().header();
      session.snapshot().close();
      session.commit(Batch.of(header).delete(ITEMS.key("i0")).build(), TIMEOUT);
    }

    assertThatThrownBy(both::finish).isInstanceOf(DamagedException.class);

    assertStates(RegistryState.MOVED, RegistryState.IMPORTING);
  }

  @Test
  void aMistakenStepFencesNobody() throws Exception {
    copy(Copy.MOVE);
    try (Registrar next = lead(target, "next")) {
      assertThatThrownBy(() -> both.takeBack(PLACE)).hasMessageContaining("a master has led");
      move(next, new ScriptedStorage(Capability.DURABLE));
      assertThatThrownBy(both::finish).hasMessageContaining("has since moved");

      assertThat(StoredRegistry.head(target, TIMEOUT).epoch()).isEqualTo(next.registry().epoch());
    }
  }

  @Test
  void aMoveIsNotTakenBackIfAMasterLeadsTheTargetMeanwhile() throws Exception {
    copy(Copy.MOVE);
    Storage late = beforeItsFence(old, () -> lead(target, "next").close());

    assertThatThrownBy(() -> new MovedRegistry(late, target, TIMEOUT).takeBack(PLACE))
        .hasMessageContaining("a master has led");

    assertStates(RegistryState.MOVED, RegistryState.ACTIVE);
  }

  @Test
  void aMoveIsNotFinishedIfItIsTakenBackMeanwhile() throws Exception {
    interruptBeforeActivation(Copy.MOVE);
    Storage late = beforeItsFence(target, () -> both.takeBack(PLACE));

    assertThatThrownBy(new MovedRegistry(old, late, TIMEOUT)::finish)
        .isInstanceOf(FencedException.class);

    assertStates(RegistryState.ACTIVE, RegistryState.MOVED);
  }

  @Test
  void aMoveIsNotFinishedIfTheRegistryMovesOnMeanwhile() throws Exception {
    interruptBeforeActivation(Copy.MOVE);
    Storage late =
        beforeItsFence(
            old,
            () -> {
              both.finish();
              move(lead(target, "first"), new ScriptedStorage(Capability.DURABLE));
            });

    assertThatThrownBy(new MovedRegistry(late, target, TIMEOUT)::finish)
        .hasMessageContaining("has since moved");

    assertStates(RegistryState.MOVED, RegistryState.MOVED);
  }

  private static Storage beforeItsFence(Storage storage, ThrowingCallable meanwhile) {
    return new ForwardingStorage(storage) {
      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        assertThatCode(meanwhile).doesNotThrowAnyException();
        return super.acquire(owner, floor, timeout);
      }
    };
  }

  private void interruptBeforeActivation(Copy how) {
    target.then(StorageSession::commit).thenFail(new UnavailableException("away"));
    assertThatThrownBy(() -> copy(how)).isInstanceOf(StorageException.class);
  }

  private void copy(Copy how) throws Exception {
    switch (how) {
      case IMPORT -> importing(old, target).run();
      case MOVE -> move(leader, target);
    }
  }

  private static RegistryImport importing(Storage from, Storage to) {
    return new RegistryImport(
        () -> from.read(TIMEOUT), to, RegistryOrigin.Role.SUCCESSOR, Progress.NONE, TIMEOUT);
  }

  private static void move(Registrar from, Storage to) throws Exception {
    new RegistryMove(to, PLACE, Progress.NONE, TIMEOUT).run(from);
  }

  private static Registrar lead(Storage storage, String master) throws Exception {
    return Registrar.recover(
        storage,
        RegistrarOptions.leading(new MasterInfo(master, "h", "", "1"))
            .types(List.of(ITEMS))
            .build());
  }

  private void put(int items, String text) {
    leader
        .apply(
            edit -> {
              for (int i = 0; i < items; i++) {
                edit.put(ITEMS, new Item("i" + i, text));
              }
              return true;
            })
        .join();
  }

  private void assertStates(RegistryState ofOld, RegistryState ofTarget) throws StorageException {
    assertThat(List.of(header(old).state(), header(target).state()))
        .containsExactly(ofOld, ofTarget);
  }

  private static RegistryHeader header(Storage storage) throws StorageException {
    return RegistryHeader.of(StoredRegistry.head(storage, TIMEOUT).header());
  }
}
