package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistryMove.Moved;
import io.registrar.ScriptedStorage.Gate;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A move's last copy writes to the target, so it runs once, on what the source has committed. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MoveCutoverTest {
  record Item(String id) {}

  private static final RecordType<Item> ITEM = RecordType.json("item", Item.class, Item::id);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ScriptedStorage source = new ScriptedStorage();
  private final ScriptedStorage target = new ScriptedStorage();
  private final List<CompletableFuture<Outcome<String>>> doomed = new ArrayList<>();
  @AutoClose private Registrar registrar;
  private Gate firstCopy;
  private FutureTask<Moved> move;
  private Thread mover;

  @BeforeEach
  void beginMove() throws Exception {
    registrar = Registrar.recover(source, options());
    firstCopy = target.thenWait();
    var place = new RegistryMove.Place("new", "");
    move =
        new FutureTask<>(
            () -> new RegistryMove(target, place, Progress.NONE, TIMEOUT).run(registrar));
    mover = new Thread(move, "mover");
    mover.start();
    firstCopy.reached.await();
  }

  @Test
  void itIsNotDecidedDuringACommitThatThenFails() throws Exception {
    Gate early = holdEarlyCommit(256);
    Gate large = new Gate();
    source.then(
        (session, batch, timeout) -> {
          large.pass();
          throw new UnavailableException("the network is down");
        });
    early.open.countDown();
    large.reached.await();
    submitLastCopy();
    large.open.countDown();

    assertThatThrownBy(doomed.get(0)::join).hasCauseInstanceOf(UnreachableException.class);
    assertTargetHasSeenOnlyTheEarlyItem();
  }

  @Test
  void itSharesNoBatchThatIsThenSplit() throws Exception {
    Gate early = holdEarlyCommit(2);
    for (int commit = 0; commit < 3; commit++) { // both together, and then each
      source.thenFail(tooLarge());
    }
    submitLastCopy();
    early.open.countDown();

    assertThat(doomed.get(1).join()).isInstanceOf(Outcome.Refused.class);
    assertTargetHasSeenOnlyTheEarlyItem();
  }

  @Test
  void afterItHasFailedItIsNotRunAgainWithALaterOperation() throws Exception {
    Gate early = holdEarlyCommit(0);
    target.thenFail(new UnavailableException("the network is down"));
    source.thenFail(tooLarge());
    submitLastCopy();
    CompletableFuture<Outcome<String>> later = put("later");
    early.open.countDown();

    assertThatThrownBy(move::get).hasMessageContaining("not moved because the target failed");
    assertThat(later.join()).isInstanceOf(Outcome.Refused.class);
    assertThat(MovedRegistry.hasLeft(source, TIMEOUT)).isFalse();
  }

  @Test
  void aMoveThatIsInterruptedBeforeItLeavesTheRegistryWhereItIs() throws Exception {
    Gate busy = new Gate();
    registrar.apply(
        edit -> {
          busy.pass();
          return true;
        },
        Principal.MASTER);
    busy.reached.await();
    submitLastCopy();
    mover.interrupt();
    assertThatThrownBy(move::get).hasCauseInstanceOf(InterruptedException.class);
    busy.open.countDown();

    assertThat(put("later").join()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aMoveThatIsInterruptedAfterItIsCompleted() throws Exception {
    Gate lastCommit = source.thenWait();
    firstCopy.open.countDown();
    lastCommit.reached.await();
    mover.interrupt();
    while (mover.isInterrupted() && mover.isAlive()) {
      Thread.yield();
    }
    lastCommit.open.countDown();

    assertThat(move.get().records()).isEqualTo(1);
    Registrar.recover(target, options()).close();
  }

  /** Holds a commit that will succeed, and queues operations behind it. */
  private Gate holdEarlyCommit(int behind) throws InterruptedException {
    Gate early = source.thenWait();
    put("early");
    early.reached.await();
    for (int i = 0; i < behind; i++) {
      doomed.add(put("doomed-" + i));
    }
    return early;
  }

  private void submitLastCopy() {
    int before = registrar.queued();
    firstCopy.open.countDown();
    while (registrar.queued() == before || mover.getState() != Thread.State.WAITING) {
      assertThat(move).isNotDone();
      LockSupport.parkNanos(1_000_000);
    }
  }

  private void assertTargetHasSeenOnlyTheEarlyItem() throws Exception {
    move.get();
    assertThat(target.committed.stream().flatMap(batch -> batch.puts().stream()))
        .noneMatch(put -> put.key().id().startsWith("doomed"));
    try (Registrar next = Registrar.recover(target, options())) {
      assertThat(next.registry().all(ITEM)).containsExactly(new Item("early"));
    }
  }

  private CompletableFuture<Outcome<String>> put(String id) {
    return registrar.apply(
        edit -> {
          edit.put(ITEM, new Item(id));
          return id;
        },
        Principal.MASTER);
  }

  private static StorageException tooLarge() {
    return new LimitExceededException("maxBatchBytes", 1, 2, null);
  }

  private static RegistrarOptions options() {
    return RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(ITEM)).build();
  }
}
