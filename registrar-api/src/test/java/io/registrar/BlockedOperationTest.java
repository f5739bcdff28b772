package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.RegistrarObserver.BatchReport;
import io.registrar.RegistrarObserver.Failure;
import io.registrar.ScriptedStorage.Gate;
import io.registrar.internal.registrar.edit.SoleOperation;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What callers are told when a registrar gives up on a writer that is stuck in their code. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class BlockedOperationTest {
  record Job(String id) {}

  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::id);
  private static final int LARGE = 256; // from here on, a batch is committed in the background

  private final ScriptedStorage storage = new ScriptedStorage().ignoringInterrupts();
  private final Gate stuck = new Gate();
  private final Gate largeCommit = new Gate();
  private final CompletableFuture<Thread> writer = new CompletableFuture<>();
  private Registrar registrar;

  @AfterEach
  void release() {
    stuck.open.countDown();
    largeCommit.open.countDown();
  }

  @Test
  void nothingOfItsBatchCommitsEvenIfItReturnsLater() throws Exception {
    lead(RegistrarObserver.NONE);
    Gate first = holdACommit();
    var waiting = List.of(registrar.apply(put("a")), registrar.apply(blocking()));
    first.open.countDown();
    stuck.reached.await();
    var later = registrar.apply(put("b"));

    waiting.forEach(BlockedOperationTest::assertEnded);
    assertEnded(later);
    assertThat(registrar.terminated().join().explanation()).contains("operation limit of 1secs");
    registrar.close();
    assertThat(storedOnceItHasReturned()).isEqualTo(1);
  }

  @Test
  void aCallerOfApplyAndWaitIsAnsweredToo() throws Exception {
    lead(RegistrarObserver.NONE);
    assertThatThrownBy(() -> registrar.applyAndWait(blocking()))
        .isInstanceOf(RegistrarEndedException.class);
    assertThat(storedOnceItHasReturned()).isZero();
  }

  @Test
  void aBatchInFlightHasItsOwnOutcome() throws Exception {
    lead(RegistrarObserver.NONE);
    var large = holdLargeCommit((session, batch, timeout) -> session.commit(batch, timeout));
    var ahead = List.of(registrar.apply(put("a")), registrar.apply(blocking()));
    stuck.reached.await();
    assertOutlastsTheLimit(large.get(0));
    largeCommit.open.countDown();

    ahead.forEach(BlockedOperationTest::assertEnded);
    assertThat(large).allMatch(it -> it.join() instanceof Outcome.Applied);
    assertThat(storedOnceItHasReturned()).isEqualTo(1 + LARGE);
  }

  @Test
  void aBatchInFlightThatIsFencedGivesTheReason() throws Exception {
    lead(RegistrarObserver.NONE);
    var large =
        holdLargeCommit(
            (session, batch, timeout) -> {
              throw new FencedException("by another");
            });
    var ahead = registrar.apply(blocking());
    stuck.reached.await();
    largeCommit.open.countDown();

    assertEnded(large.get(0));
    assertEnded(ahead);
    assertThat(registrar.terminated().join().reason()).isEqualTo(Termination.Reason.FENCED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBatchInFlightThatFailsAfterItsEffectIsUnknown(boolean byABug) throws Exception {
    lead(RegistrarObserver.NONE);
    var large =
        holdLargeCommit(
            (session, batch, timeout) -> {
              session.commit(batch, timeout);
              if (byABug) {
                throw new IllegalStateException("a bug in the backend");
              }
              throw new CommitUnknownException("no answer");
            });
    var ahead = registrar.apply(blocking());
    stuck.reached.await();
    largeCommit.open.countDown();

    assertThatThrownBy(large.get(0)::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertEnded(ahead);
  }

  @Test
  @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aBatchInFlightThatHangsTooIsUnknown() throws Exception {
    registrar = Registrar.recover(storage, options().storeTimeout(Duration.ofMillis(500)).build());
    var large = holdLargeCommit((session, batch, timeout) -> session.commit(batch, timeout));
    var ahead = registrar.apply(blocking());

    assertThatThrownBy(large.get(0)::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertEnded(ahead);
  }

  @Test
  void anObserverThatBlocksInEveryCallDoesNotHoldUpTheEnd() throws Exception {
    lead(
        new RegistrarObserver() {
          @Override
          public void answered(BatchReport report) {
            stuck.pass();
          }

          @Override
          public void failed(Failure failure, int operations) {
            stuck.pass();
          }
        });
    var answered = registrar.apply(put("a"));
    stuck.reached.await();
    assertEnded(registrar.apply(put("b")));
    registrar.close();
    assertThat(answered.join()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void theLastCopyOfAMoveMayTakeLonger() throws Exception {
    lead(RegistrarObserver.NONE);
    SoleOperation<Boolean> copy =
        draft -> {
          stuck.pass();
          return true;
        };
    var outcome = registrar.apply(copy, Principal.MASTER);
    assertOutlastsTheLimit(outcome);
    stuck.open.countDown();
    assertThat(outcome.join().result()).isTrue();
    registrar.close();
  }

  private void lead(RegistrarObserver observer) throws RecoveryException {
    registrar = Registrar.recover(storage, options().observer(observer).build());
  }

  private static RegistrarOptions.Builder options() {
    return RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
        .types(List.of(JOB))
        .operationLimit(Duration.ofSeconds(1));
  }

  private Gate holdACommit() throws InterruptedException {
    Gate gate = storage.thenWait();
    registrar.apply(put("first"));
    gate.reached.await();
    return gate;
  }

  private List<CompletableFuture<Outcome<String>>> holdLargeCommit(ScriptedStorage.Step then)
      throws InterruptedException {
    Gate first = holdACommit();
    storage.then(
        (session, batch, timeout) -> {
          largeCommit.pass();
          return then.commit(session, batch, timeout);
        });
    var large = IntStream.range(0, LARGE).mapToObj(i -> registrar.apply(put("j" + i))).toList();
    first.open.countDown();
    largeCommit.reached.await();
    return large;
  }

  private static Operation<String> put(String id) {
    return edit -> {
      edit.put(JOB, new Job(id));
      return id;
    };
  }

  private Operation<String> blocking() {
    return edit -> {
      writer.complete(Thread.currentThread());
      stuck.pass();
      return put("late").perform(edit);
    };
  }

  private long storedOnceItHasReturned() throws Exception {
    stuck.open.countDown();
    writer.join().join();
    try (Registrar next = Registrar.recover(storage, options().build())) {
      return next.registry().all(JOB).count();
    }
  }

  private static void assertEnded(CompletableFuture<?> outcome) {
    assertThatThrownBy(outcome::join).hasCauseInstanceOf(RegistrarEndedException.class);
  }

  private static void assertOutlastsTheLimit(CompletableFuture<?> outcome) {
    assertThatThrownBy(() -> outcome.get(3, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
  }
}
