package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.record.MasterInfo;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each acknowledged token is greater than all before it, whatever happens to the registry. */
class FencingTokenTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  private Storage storage = new ScriptedStorage(Capability.DURABLE);
  private long highest;

  private enum Step {
    FAIL_OVER,
    MOVE,
    MOVE_AND_TAKE_BACK,
    BACK_UP,
    RESTORE_AND_ACCEPT_THE_LOSS,
    ROLL_BACK_AND_ACCEPT_THE_LOSS
  }

  @Test
  @Search
  void tokensGrowThroughAnySequenceOfProcedures() throws Exception {
    for (long seed = 1; seed <= ThisRun.cases(5, 150); seed++) {
      Random random = new Random(seed);
      storage = new ScriptedStorage(Capability.DURABLE);
      highest = 0;
      List<Step> steps = new ArrayList<>();
      try {
        play(random, steps);
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ", after " + steps + ": " + e.getMessage(), e);
      }
    }
  }

  private void play(Random random, List<Step> steps) throws Exception {
    Storage backup = null;
    boolean replaced = false;
    for (int i = 0; i < 8; i++) {
      Registrar leader = lead();
      backup = backup == null ? copyOf(leader) : backup;
      Storage early = copyOf(leader);
      take(leader, random.nextInt(1, 20));
      RegistryLoss loss = lossOf(leader);
      Step step = Step.values()[random.nextInt(Step.values().length)];
      steps.add(step);
      switch (step) {
        case FAIL_OVER -> {}
        case BACK_UP -> backup = copyOf(leader);
        case MOVE -> move(leader);
        case MOVE_AND_TAKE_BACK -> {
          Storage source = storage;
          move(leader);
          new MovedRegistry(source, storage, SOON).takeBack(new RegistryMove.Place("old", ""));
          storage = source;
        }
        case RESTORE_AND_ACCEPT_THE_LOSS -> {
          // A loss has no name for what the lost registry had itself taken over from a lost one.
          Storage from = replaced ? early : backup;
          storage = new ScriptedStorage(Capability.DURABLE);
          restore(from);
          loss.acceptIn(storage, SOON);
          replaced = true;
        }
        case ROLL_BACK_AND_ACCEPT_THE_LOSS -> {
          storage = early;
          loss.acceptIn(storage, SOON);
        }
      }
      leader.close();
    }
  }

  @Test
  void anEmptyRegistryThatReplacesALostOneContinuesBeyondItAlsoAfterAMove() throws Exception {
    RegistryLoss loss;
    try (Registrar first = lead()) {
      move(first);
    }
    try (Registrar lost = lead()) {
      take(lost, 3);
      loss = lossOf(lost);
    }
    storage = new ScriptedStorage(Capability.DURABLE);
    lead().close();
    loss.acceptIn(storage, SOON);
    try (Registrar replacing = lead()) {
      take(replacing, 3);
      move(replacing);
    }
    try (Registrar moved = lead()) {
      take(moved, 3);
    }
  }

  @Test
  void aRegistryThatReplacesALostOneContinuesBeyondItAlsoAfterARestore() throws Exception {
    lead().close();
    new RegistryLoss("lost", 1, 5 * RegistryImport.AHEAD).acceptIn(storage, SOON);
    try (Registrar leader = lead()) {
      take(leader, 1);
    }

    Storage backup = storage;
    storage = new ScriptedStorage(Capability.DURABLE);
    restore(backup);

    try (Registrar leader = lead()) {
      take(leader, 1);
    }
  }

  @Test
  void aBatchThatIsDecidedDuringACommitRepeatsNoneOfItsTokens() throws Exception {
    ScriptedStorage scripted = new ScriptedStorage(Capability.DURABLE);
    storage = scripted;
    try (Registrar leader = lead()) {
      ScriptedStorage.Gate first = scripted.thenWait();
      ScriptedStorage.Gate large = scripted.thenWait();
      List<CompletableFuture<Outcome<Long>>> all = new ArrayList<>();
      try {
        all.add(leader.apply(RegistryEdit::fencingToken));
        await(first.reached);
        // These queue up as one batch, which is large enough to be committed in the background.
        for (int i = 0; i < 256; i++) {
          all.add(leader.apply(RegistryEdit::fencingToken));
        }
        first.open.countDown();
        await(large.reached);
        CountDownLatch decided = new CountDownLatch(1);
        all.add(
            leader.apply(
                edit -> {
                  decided.countDown();
                  return edit.fencingToken();
                }));
        await(decided);
      } finally {
        first.open.countDown();
        large.open.countDown();
      }
      for (var one : all) {
        saw(one.join().result());
      }
      take(leader, 1);
    }
  }

  private static void await(CountDownLatch latch) throws InterruptedException {
    assertThat(latch.await(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void tokensGrowWithinACommitAndAcrossBatches() throws Exception {
    try (Registrar leader = lead()) {
      List<CompletableFuture<Outcome<long[]>>> all = new ArrayList<>();
      for (int i = 0; i < 3_000; i++) {
        int count = i % 500 == 0 ? 32_768 : 40;
        all.add(leader.apply(edit -> tokens(edit, count)));
      }
      for (var one : all) {
        for (long token : one.join().result()) {
          saw(token);
        }
      }
      assertThat(leader.applyAndWait(edit -> tokens(edit, 32_769)))
          .isInstanceOfSatisfying(
              Outcome.Refused.class, it -> assertThat(it.cause()).isEqualTo(Refusal.Cause.LIMIT));
    }
  }

  @Test
  void operationsThatWaitTogetherTakeNoTokensOfTheNextCommit() throws Exception {
    try (Registrar leader = lead()) {
      CompletableFuture<Boolean> allWait = new CompletableFuture<>();
      leader.apply(edit -> allWait.join());
      var all = Stream.generate(() -> leader.apply(edit -> tokens(edit, 32_768))).limit(6).toList();
      allWait.complete(true);

      for (var one : all) {
        Arrays.stream(one.join().result()).forEach(this::saw);
      }
      take(leader, 1);
    }
  }

  @Test
  void aDeposedLeaderAcknowledgesNoToken() throws Exception {
    try (Registrar deposed = lead()) {
      lead().close();
      assertThatThrownBy(() -> deposed.applyAndWait(RegistryEdit::fencingToken))
          .isInstanceOf(RegistrarEndedException.class);
    }
  }

  private static long[] tokens(RegistryEdit edit, int count) throws Refusal {
    long[] tokens = new long[count];
    for (int i = 0; i < count; i++) {
      tokens[i] = edit.fencingToken();
    }
    return tokens;
  }

  private void take(Registrar leader, int commits) throws Exception {
    for (int i = 0; i < commits; i++) {
      saw(leader.applyAndWait(RegistryEdit::fencingToken).result());
    }
  }

  private void saw(long token) {
    if (token <= highest) {
      throw new AssertionError("the token " + token + " comes after " + highest);
    }
    highest = token;
  }

  private Registrar lead() throws RecoveryException {
    return Registrar.recover(
        storage, RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build());
  }

  private void move(Registrar leader) throws Exception {
    storage = new ScriptedStorage(Capability.DURABLE);
    new RegistryMove(storage, new RegistryMove.Place("new", ""), Progress.NONE, SOON).run(leader);
  }

  private static RegistryLoss lossOf(Registrar leader) throws StorageException {
    Registry seen = leader.registry();
    return new RegistryLoss(
        RegistryHead.of(leader.snapshot()).registry(), seen.epoch(), seen.version());
  }

  private void restore(Storage backup) throws StorageException {
    new RegistryImport(
            () -> backup.read(SOON), storage, RegistryOrigin.Role.COPY, Progress.NONE, SOON)
        .run();
  }

  /** As an engine's own backup has it: the same registry, at the same version. */
  private static Storage copyOf(Registrar leader) throws StorageException {
    Storage copy = new ScriptedStorage(Capability.DURABLE);
    Snapshot now = leader.snapshot();
    Batch.Builder all = Batch.of(now.header());
    for (var next = now.next(); next.isPresent(); next = now.next()) {
      all.put(next.get().key(), next.get().value());
    }
    Floor floor = new Floor(now.epoch() - 1, now.version() - 1);
    try (StorageSession session = copy.acquire("a copy", floor, SOON)) {
      session.commit(all.build(), SOON);
    }
    return copy;
  }
}
