package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.registrar.ScriptedStorage.Gate;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.commit.CommitPath;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Only a call of the storage that begins after the request confirms the lead. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConfirmationTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final ConditionFactory SOON =
      await().pollInSameThread().pollInterval(Duration.ofMillis(1)).atMost(LONG);
  private static final int LARGE = 256; // from here on, a batch is committed in the background

  /** The call that has succeeded, and whose answer is on its way, when the request comes. */
  enum Earlier {
    CONFIRMATION,
    COMMIT,
    BACKGROUND_COMMIT
  }

  /** What shares the request's round. */
  enum Beside {
    NOTHING,
    READ,
    REFUSAL,
    WRITE,
    LARGE_BATCH
  }

  enum Leader {
    LEADS,
    DEPOSED,
    CUT_OFF
  }

  record Note(String id) {
    static final RecordType<Note> TYPE = RecordType.json("note", Note.class, Note::id);
  }

  private final SharedMemory memory = new SharedMemory();
  private final Queue<Gate> lateAnswers = new ConcurrentLinkedQueue<>();
  private final Gate answer = new Gate();
  private Registrar registrar;

  @AfterEach
  void close() {
    answer.open.countDown();
    registrar.close();
  }

  static Stream<Arguments> cases() {
    Stream.Builder<Arguments> cases = Stream.builder();
    for (Earlier earlier : Earlier.values()) {
      for (Beside beside : Beside.values()) {
        for (Leader leader : Leader.values()) {
          cases.add(Arguments.of(earlier, beside, leader));
        }
      }
    }
    return cases.build();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void onlyALeaderIsConfirmed(Earlier earlier, Beside beside, Leader leader) throws Exception {
    recover(RegistrarObserver.NONE);
    holdAnswerTo(earlier);
    become(leader);

    Future<Throwable> failure =
        earlier == Earlier.BACKGROUND_COMMIT ? askWhileTheWriterLooks() : ask();
    submit(beside);
    answer.open.countDown();

    switch (leader) {
      case LEADS -> assertThat(failure.get()).isNull();
      case DEPOSED -> assertThat(failure.get()).isInstanceOf(RegistrarEndedException.class);
      case CUT_OFF ->
          assertThat(failure.get())
              .isInstanceOf(UnreachableException.class)
              .hasMessageContaining("cut off");
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void onlyALeaderAnswersWhatChangesNothing(Earlier earlier, Beside beside, Leader leader)
      throws Exception {
    recover(RegistrarObserver.NONE);
    holdAnswerTo(earlier);
    become(leader);

    List<CompletableFuture<Outcome<Boolean>>> outcomes =
        List.of(registrar.apply(edit -> true), registrar.apply(ConfirmationTest::refuse));
    submit(beside);
    answer.open.countDown();

    for (var outcome : outcomes) {
      Throwable failure = catchThrowable(outcome::get);
      switch (leader) {
        case LEADS -> assertThat(failure).isNull();
        case DEPOSED -> assertThat(failure).hasCauseInstanceOf(RegistrarEndedException.class);
        case CUT_OFF -> assertThat(failure).hasCauseInstanceOf(UnreachableException.class);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void whoIsNotConfirmedTellsTheAgeOfItsLastProof(Earlier earlier, Beside beside, Leader leader)
      throws Exception {
    long started = System.nanoTime();
    recover(RegistrarObserver.NONE);
    holdAnswerTo(earlier);
    long held = System.nanoTime();
    become(leader);
    submit(beside);
    answer.open.countDown();

    CommitPath commits = LeadingRegistrar.of(registrar).commits;
    if (leader == Leader.LEADS) {
      SOON.until(() -> commits.confirmOrAge().isEmpty());
      return;
    }
    for (int read = 0; read < 3; read++) { // the first waits for a confirmation; the others do not
      Duration least = Duration.ofNanos(System.nanoTime() - held);
      Duration age = commits.confirmOrAge().orElseThrow();
      assertThat(age).isBetween(least, Duration.ofNanos(System.nanoTime() - started));
    }
  }

  private void become(Leader leader) throws StorageException {
    switch (leader) {
      case LEADS -> {}
      case DEPOSED -> memory.open().acquire("another", Floor.NONE, LONG).close();
      case CUT_OFF -> memory.cutOff();
    }
  }

  private void submit(Beside beside) {
    switch (beside) {
      case NOTHING -> {}
      case READ -> registrar.apply(edit -> true);
      case REFUSAL -> registrar.apply(ConfirmationTest::refuse);
      case WRITE -> write(1);
      case LARGE_BATCH -> write(LARGE);
    }
  }

  private static boolean refuse(RegistryEdit edit) throws Refusal {
    throw new Refusal(Refusal.Cause.INVALID, "no");
  }

  @Test
  void noAnswerInTimeConfirmsNothing() throws Exception {
    recover(RegistrarObserver.NONE);
    lateAnswers.add(answer);
    assertThatThrownBy(() -> registrar.confirmLeadership(Duration.ofMillis(1)))
        .isInstanceOf(UnreachableException.class);
  }

  @Test
  void aWriteCanBeReadByTheTimeItIsAnswered() throws Exception {
    var seen = new CompletableFuture<Integer>();
    recover(
        new RegistrarObserver() {
          @Override
          public void answered(RegistrarObserver.BatchReport report) {
            seen.complete(registrar.registry().count(Note.TYPE));
          }
        });
    write(1);
    assertThat(seen.get()).isOne();
  }

  private void holdAnswerTo(Earlier call) throws InterruptedException {
    Gate first = new Gate(); // so that all writes make one batch
    lateAnswers.addAll(List.of(first, answer));
    write(1);
    first.reached.await();
    Future<?> request =
        switch (call) {
          case CONFIRMATION -> ask();
          case COMMIT -> write(1);
          case BACKGROUND_COMMIT -> write(LARGE);
        };
    first.open.countDown();
    SOON.until(() -> answer.reached.getCount() == 0 || request.isDone());
    assertThat(request).as("it waits for a call of its own").isNotDone();
  }

  /** Returns once the request is queued. */
  private Future<Throwable> ask() {
    var failure = new FutureTask<>(() -> catchThrowable(() -> registrar.confirmLeadership(LONG)));
    awaitRest(Daemons.start("asking", failure));
    return failure;
  }

  /** Returns once the writer, which decides ahead, has seen the request in the queue. */
  private Future<Throwable> askWhileTheWriterLooks() throws Exception {
    Gate deciding = new Gate();
    var writer = new CompletableFuture<Thread>();
    registrar.apply(
        edit -> {
          deciding.pass();
          return writer.complete(Thread.currentThread());
        });
    deciding.reached.await();
    Future<Throwable> failure = ask();
    deciding.open.countDown();
    awaitRest(writer.get());
    return failure;
  }

  private static void awaitRest(Thread thread) {
    SOON.until(() -> thread.getState() == Thread.State.TIMED_WAITING || !thread.isAlive());
  }

  private Future<?> write(int count) {
    var writes = new CompletableFuture<?>[count];
    for (int i = 0; i < count; i++) {
      writes[i] =
          registrar.apply(
              edit -> {
                edit.put(Note.TYPE, new Note("n" + edit.count(Note.TYPE)));
                return true;
              });
    }
    return CompletableFuture.allOf(writes);
  }

  private void recover(RegistrarObserver observer) throws Exception {
    Storage storage =
        new ForwardingStorage(memory.open()) {
          @Override
          public StorageSession acquire(String owner, Floor floor, Duration timeout)
              throws StorageException {
            return answeringLate(super.acquire(owner, floor, timeout));
          }
        };
    var options =
        RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
            .observer(observer)
            .storeTimeout(LONG)
            .trustedClock(Clock.systemUTC()); // so that it commits nothing of its own
    registrar = Registrar.recover(storage, options.build());
  }

  private StorageSession answeringLate(StorageSession session) {
    return new ForwardingSession(session) {
      @Override
      public long commit(Batch batch, Duration timeout) throws StorageException {
        long version = super.commit(batch, timeout);
        Optional.ofNullable(lateAnswers.poll()).ifPresent(Gate::pass);
        return version;
      }

      @Override
      public void confirm(Duration timeout) throws StorageException {
        super.confirm(timeout);
        Optional.ofNullable(lateAnswers.poll()).ifPresent(Gate::pass);
      }
    };
  }
}
