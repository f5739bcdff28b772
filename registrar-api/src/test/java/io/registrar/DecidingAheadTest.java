package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.ScriptedStorage.Gate;
import io.registrar.ScriptedStorage.Step;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What is decided during the commit of a large batch counts only if that commit succeeds. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DecidingAheadTest {
  record Counter(String id, int value) {}

  private static final RecordType<Counter> COUNTER =
      RecordType.json("counter", Counter.class, Counter::id);
  private static final int LARGE = 256; // from here on, a batch is committed in the background

  private final ScriptedStorage storage = new ScriptedStorage();
  private final Gate largeCommit = new Gate();
  private final List<CompletableFuture<Outcome<Integer>>> large = new ArrayList<>();
  private final AtomicInteger runs = new AtomicInteger();
  private Registrar registrar;

  @AfterEach
  void close() {
    largeCommit.open.countDown();
    if (registrar != null) {
      registrar.close();
    }
  }

  @Test
  void anOperationIsDecidedDuringTheCommitAndAnsweredAfterItsOwn() throws Exception {
    holdLargeCommit((session, batch, timeout) -> session.commit(batch, timeout));
    CompletableFuture<Outcome<Integer>> next = decidedAhead(DecidingAheadTest::increment);
    Gate nextCommit = storage.thenWait();
    largeCommit.open.countDown();
    nextCommit.reached.await();
    assertThat(result(large.get(LARGE - 1))).isEqualTo(LARGE);
    assertThat(next).isNotDone();
    assertThat(registrar.registry().get(COUNTER, "c")).contains(new Counter("c", LARGE));

    nextCommit.open.countDown();
    assertThat(result(next)).isEqualTo(LARGE + 1);
    assertThat(runs).hasValue(1);
  }

  @Test
  void anOperationThatOnlyReadsSeesNothingOfACommitThatFails() throws Exception {
    holdLargeCommit(failWith(new UnavailableException("the cable is out")));
    CompletableFuture<Outcome<Integer>> next = decidedAhead(edit -> edit.count(COUNTER));
    largeCommit.open.countDown();
    assertThatThrownBy(large.get(0)::join).hasCauseInstanceOf(UnreachableException.class);
    assertThat(result(next)).isZero();
  }

  @Test
  void aBatchThatIsSplitKeepsTheOrderAndOnlyItsOwnOperationsGoOneByOne() throws Exception {
    holdLargeCommit(failWith(new LimitExceededException("maxBatchBytes", 1, 2, null)));
    CompletableFuture<Outcome<Integer>> next = decidedAhead(DecidingAheadTest::increment);
    CompletableFuture<Outcome<Integer>> last = decidedAhead(DecidingAheadTest::increment);
    int commits = storage.committed.size();
    largeCommit.open.countDown();
    assertThat(result(last)).isEqualTo(LARGE + 2);
    assertThat(result(next)).isEqualTo(LARGE + 1);
    assertThat(large.stream().map(DecidingAheadTest::result))
        .isEqualTo(IntStream.rangeClosed(1, LARGE).boxed().toList());
    assertThat(storage.committed).hasSize(commits + LARGE + 1);
  }

  @Test
  void anUnknownOutcomeEndsTheLaterOperationsWithoutEffect() throws Exception {
    holdLargeCommit(failWith(new CommitUnknownException("no answer")));
    CompletableFuture<Outcome<Integer>> next = decidedAhead(DecidingAheadTest::increment);
    largeCommit.open.countDown();
    assertThatThrownBy(large.get(0)::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(next::join).hasCauseInstanceOf(RegistrarEndedException.class);
  }

  @Test
  @Tag("slow")
  void aCommitThatHangsIsAbandoned() throws Exception {
    holdLargeCommit(
        (session, batch, timeout) -> session.commit(batch, timeout), Duration.ofMillis(50));
    CompletableFuture<Outcome<Integer>> next = apply(DecidingAheadTest::increment);
    assertThatThrownBy(large.get(0)::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(next::join).hasCauseInstanceOf(RegistrarEndedException.class);
    largeCommit.open.countDown();
  }

  @Test
  void anErrorInALaterOperationLeavesTheCommitsOutcomeKnown() throws Exception {
    holdLargeCommit((session, batch, timeout) -> session.commit(batch, timeout));
    CompletableFuture<Outcome<Integer>> next =
        decidedAhead(
            edit -> {
              throw new StackOverflowError("too deep");
            });
    largeCommit.open.countDown();
    assertThat(result(large.get(0))).isEqualTo(1);
    assertThatThrownBy(next::join).hasCauseInstanceOf(RegistrarEndedException.class);
    assertThat(registrar.terminated().get().explanation()).contains("too deep");
  }

  @Test
  void afterASlowCommitABatchTakesWhatArrivesWhileItIsDecided() throws Exception {
    recover(Duration.ofSeconds(30));
    storage.then(
        (session, batch, timeout) -> {
          new CompletableFuture<>().completeOnTimeout("synced", 2, TimeUnit.SECONDS).join();
          return session.commit(batch, timeout);
        });
    apply(DecidingAheadTest::increment).join();
    int commits = storage.committed.size();
    CompletableFuture<CompletableFuture<Outcome<Integer>>> late = new CompletableFuture<>();
    apply(
        edit -> {
          late.complete(apply(DecidingAheadTest::increment));
          return increment(edit);
        });
    assertThat(result(late.join())).isEqualTo(3);
    assertThat(storage.committed).hasSize(commits + 1);
  }

  private void recover(Duration storeTimeout) throws Exception {
    MasterInfo master = new MasterInfo("m", "h", "", "");
    registrar =
        Registrar.recover(
            storage, RegistrarOptions.leading(master).storeTimeout(storeTimeout).build());
  }

  private void holdLargeCommit(Step end) throws Exception {
    holdLargeCommit(end, Duration.ofSeconds(30));
  }

  /** Gathers a large batch behind a first commit, and returns while the storage holds its own. */
  private void holdLargeCommit(Step end, Duration storeTimeout) throws Exception {
    recover(storeTimeout);
    Gate first = storage.thenWait();
    storage.then(
        (session, batch, timeout) -> {
          largeCommit.pass();
          return end.commit(session, batch, timeout);
        });
    registrar.apply(
        new AdmitAgent("a", new AgentInfo("h", 5051, Map.of(), Map.of())), Principal.MASTER);
    first.reached.await();
    for (int i = 0; i < LARGE; i++) {
      large.add(apply(DecidingAheadTest::increment));
    }
    first.open.countDown();
    largeCommit.reached.await();
  }

  private CompletableFuture<Outcome<Integer>> decidedAhead(Operation<Integer> operation)
      throws Exception {
    CountDownLatch decided = new CountDownLatch(1);
    CompletableFuture<Outcome<Integer>> outcome =
        apply(
            edit -> {
              runs.incrementAndGet();
              decided.countDown();
              return operation.perform(edit);
            });
    decided.await();
    return outcome;
  }

  private CompletableFuture<Outcome<Integer>> apply(Operation<Integer> operation) {
    return registrar.apply(operation, Principal.MASTER);
  }

  private static Step failWith(StorageException failure) {
    return (session, batch, timeout) -> {
      throw failure;
    };
  }

  private static int increment(RegistryEdit edit) throws Refusal {
    int value = edit.get(COUNTER, "c").map(Counter::value).orElse(0) + 1;
    edit.put(COUNTER, new Counter("c", value));
    return value;
  }

  private static int result(CompletableFuture<Outcome<Integer>> answer) {
    return answer.join() instanceof Outcome.Applied<Integer> applied
        ? applied.result()
        : ((Outcome.Unchanged<Integer>) answer.join()).result();
  }
}
