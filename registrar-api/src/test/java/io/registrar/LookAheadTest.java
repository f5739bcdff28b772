package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Every operation takes the next number, so a decision on a wrong state shows as a gap or a repeat.
 */
@Timeout(120)
class LookAheadTest {
  record Counter(int value) {}

  private static final RecordType<Counter> COUNTER =
      RecordType.json("counter", Counter.class, counter -> "c");
  private static final int THIRD = Batcher.HEAVY_LOAD;
  private static final int ALL = 3 * THIRD;

  private final ScriptedStorage storage = new ScriptedStorage();
  private final List<CompletableFuture<Outcome<Integer>>> outcomes = new ArrayList<>();
  private final CountDownLatch twoThirdsDecided = new CountDownLatch(2 * THIRD);
  private final AtomicInteger runs = new AtomicInteger();
  private Registrar registrar;

  @BeforeEach
  void recover() throws RecoveryException {
    registrar =
        Registrar.recover(
            storage, RegistrarOptions.leading(new MasterInfo("m", "h", "", "test")).build());
  }

  @AfterEach
  void close() {
    registrar.close();
  }

  @Test
  void whatIsDecidedDuringACommitStaysInvisibleAndIsNotDecidedAgain() throws Exception {
    ScriptedStorage.Gate commit = storage.thenWait();
    submitAtOnce(Map.of());
    twoThirdsDecided.await();
    try {
      assertThat(registrar.registry().count(COUNTER)).isZero();
      assertThat(outcomes).noneMatch(CompletableFuture::isDone);
    } finally {
      commit.open.countDown();
    }

    assertThat(consecutiveNumbers()).isEqualTo(ALL);
    assertThat(runs).hasValue(ALL);
  }

  @Test
  void decisionsThatAssumedAFailedCommitAreMadeAgain() throws Exception {
    failAfterLookAhead(new UnavailableException("the cable is out"));

    assertThat(consecutiveNumbers()).isEqualTo(2 * THIRD);
    assertFailed(0, THIRD, UnreachableException.class);
  }

  @Test
  void anUnreachableStorageFailsTheWholeBacklogInOneMoreCall() throws Exception {
    storage
        .thenFail(new UnavailableException("first"))
        .thenFail(new UnavailableException("second"));
    submitAtOnce(Map.of());

    assertFailed(0, ALL, UnreachableException.class);
  }

  @Test
  void aBatchThatIsRetriedOneByOneKeepsItsPlace() throws Exception {
    failAfterLookAhead(new LimitExceededException("maxBatchBytes", 1, 2, COUNTER.key("c")));

    assertThat(consecutiveNumbers()).isEqualTo(ALL);
  }

  @Test
  void afterAnUnknownOutcomeOnlyTheBatchInFlightIsInDoubt() throws Exception {
    failAfterLookAhead(new CommitUnknownException("no answer"));

    assertFailed(0, THIRD, OutcomeUnknownException.class);
    assertFailed(THIRD, ALL, RegistrarEndedException.class);
    assertThat(consecutiveNumbers()).isZero();
  }

  @Test
  void anErrorAheadEndsTheRegistrarAfterTheBatchInFlightIsAnswered() throws Exception {
    submitAtOnce(
        Map.of(
            THIRD + 1,
            edit -> {
              throw new AssertionError("a bug");
            }));

    assertFailed(THIRD, ALL, RegistrarEndedException.class);
    assertThat(registrar.terminated().get().explanation()).contains("a bug");
    assertThat(consecutiveNumbers()).isEqualTo(THIRD);
  }

  @Test
  void anImpureOperationRunsOnTheWriterOnly() throws Exception {
    List<String> threads = new CopyOnWriteArrayList<>();
    ImpureOperation<Integer> impure =
        edit -> {
          threads.add(Thread.currentThread().getName());
          return next(edit);
        };
    submitAtOnce(Map.of(THIRD + 1, impure));

    assertThat(consecutiveNumbers()).isEqualTo(ALL);
    assertThat(threads).containsExactly("registrar-writer");
  }

  @Test
  void noNumberIsLostOrRepeatedAmongRandomFailures() throws Exception {
    Random random = new Random(23);
    for (int i = 0; i < 200; i++) {
      if (random.nextInt(4) == 0) {
        storage.thenFail(new UnavailableException("the cable is out"));
      } else {
        storage.then(StorageSession::commit);
      }
    }
    for (int round = 0; round < 10; round++) {
      submitAtOnce(Map.of());
    }

    assertThat(consecutiveNumbers()).isStrictlyBetween(0, outcomes.size());
  }

  private int next(RegistryEdit edit) throws Refusal {
    int value = 1 + edit.get(COUNTER, "c").map(Counter::value).orElse(0);
    edit.put(COUNTER, new Counter(value));
    runs.incrementAndGet();
    twoThirdsDecided.countDown();
    return value;
  }

  private void failAfterLookAhead(StorageException failure) throws InterruptedException {
    storage.then(
        (session, batch, timeout) -> {
          ScriptedStorage.awaitUninterruptibly(twoThirdsDecided);
          throw failure;
        });
    submitAtOnce(Map.of());
  }

  /** Holds the writer in an operation while the queue fills. */
  private void submitAtOnce(Map<Integer, Operation<Integer>> special) throws InterruptedException {
    ScriptedStorage.Gate writer = new ScriptedStorage.Gate();
    registrar.apply(
        edit -> {
          writer.pass();
          return 0;
        },
        Principal.MASTER);
    writer.reached.await();
    for (int i = 0; i < ALL; i++) {
      outcomes.add(registrar.apply(special.getOrDefault(i, this::next), Principal.MASTER));
    }
    writer.open.countDown();
  }

  /** Checks that the acknowledged numbers count up from 1 to the stored one, and returns that. */
  private int consecutiveNumbers() throws Exception {
    int last = 0;
    for (CompletableFuture<Outcome<Integer>> outcome : outcomes) {
      if (outcome.exceptionally(failure -> null).get()
          instanceof Outcome.Applied<Integer> applied) {
        assertThat(applied.result()).isEqualTo(++last);
      }
    }
    registrar.close();
    recover();
    assertThat(registrar.registry().get(COUNTER, "c").map(Counter::value).orElse(0))
        .isEqualTo(last);
    return last;
  }

  private void assertFailed(int from, int to, Class<?> type) throws Exception {
    for (CompletableFuture<?> outcome : outcomes.subList(from, to)) {
      assertThat(outcome.handle((value, failure) -> failure).get()).isInstanceOf(type);
    }
  }
}
