package io.registrar;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.ScriptedStorage.Gate;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Code that the registrar calls may wait for the registrar, or is told at once that it cannot. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WaitingInCallbackTest {
  record Note(String id) {}

  private static final RecordType<Note> NOTE = RecordType.json("note", Note.class, Note::id);

  private final ScriptedStorage storage = new ScriptedStorage();
  private final AtomicInteger notes = new AtomicInteger();
  @AutoClose private Registrar registrar;

  @BeforeEach
  void recover() throws Exception {
    var options = RegistrarOptions.leading(new MasterInfo("m", "", "", "")).types(List.of(NOTE));
    registrar = Registrar.recover(storage, options.build());
  }

  @Test
  void aCallbackWaitsForAnOutcome() {
    assertApplied(() -> registrar.applyAndWait(note(), Principal.MASTER));
    assertApplied(() -> write().join());
    assertApplied(() -> write().get());
    assertApplied(() -> write().get(1_000, SECONDS));
  }

  @Test
  void aCallbackWaitsForWhatDependsOnAnOutcome() {
    assertApplied(() -> write().thenApply(it -> it).join());
    assertApplied(() -> write().thenApplyAsync(it -> it).get());
    assertApplied(() -> write().thenCompose(it -> write()).thenCompose(it -> write()).join());
    assertApplied(() -> write().thenCombine(write(), (one, other) -> other).get(1_000, SECONDS));
    assertApplied(() -> CompletableFuture.anyOf(write(), write()).join());
    assertApplied(this::allOfTwo);
    assertApplied(() -> write().thenApply(it -> allOfTwo()).join());
  }

  @Test
  void aCallbackWaitsForAnOperationOfAnotherThread() throws Exception {
    var later = new CompletableFuture<CompletableFuture<Outcome<String>>>();
    Gate begun = new Gate();
    var waits =
        inCallback(
            () -> {
              begun.pass();
              return later.join().join();
            });
    begun.reached.await();
    later.complete(write().thenApply(it -> it));
    begun.open.countDown();
    assertThat(waits.join()).isInstanceOf(Outcome.Applied.class);
  }

  @Test
  void aCallbackLearnsOfAFailure() {
    List<Callable<?>> waits =
        List.of(
            () -> registrar.applyAndWait(note(), Principal.MASTER),
            () -> write().join(),
            () -> CompletableFuture.allOf(write()).join());
    for (Callable<?> wait : waits) {
      var failed =
          inCallback(
              () -> {
                storage.thenFail(new UnavailableException("the cable is out"));
                return wait.call();
              });
      assertThatThrownBy(failed::join).hasRootCauseMessage("the cable is out");
    }
  }

  @Test
  void manyWaitingCallbacksRunOneAtATimeAndInOrder() {
    List<Integer> events = new CopyOnWriteArrayList<>();
    Gate commit = storage.thenWait();
    var all =
        IntStream.range(0, 50)
            .mapToObj(
                i ->
                    write()
                        .thenRun(
                            () -> {
                              events.add(2 * i);
                              allOfTwo();
                              events.add(2 * i + 1);
                            }))
            .toArray(CompletableFuture<?>[]::new);
    commit.open.countDown();
    CompletableFuture.allOf(all).join();
    assertThat(events).hasSize(100).isSorted();
  }

  @Test
  void waitingForTheOutcomeItselfRunsNoOtherCallbackEarly() {
    var earlier =
        inCallback(
            () -> {
              CompletableFuture<Void> other = write().thenRun(() -> {});
              for (int i = 0; i < 200; i++) {
                write().join();
              }
              return other.isDone();
            });
    assertThat(earlier.join()).isFalse();
  }

  @Test
  void aCallbackConfirmsClosesAndAwaitsTheEnd() {
    var end =
        inCallback(
            () -> {
              registrar.confirmLeadership(Duration.ofHours(1));
              registrar.close();
              return registrar.terminated().join();
            });
    assertThat(end.join().reason()).isEqualTo(Termination.Reason.CLOSED);
  }

  @Test
  void aMoveInACallbackIsRefusedBeforeItBegins() {
    ScriptedStorage target = new ScriptedStorage();
    var place = new RegistryMove.Place("new", "");
    var move = new RegistryMove(target, place, Progress.NONE, Duration.ofSeconds(10));
    assertThatThrownBy(inCallback(() -> move.run(registrar))::join)
        .hasCauseInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("a move", "registrar-outcomes", "another thread");
    assertThat(target.committed).isEmpty();
  }

  @Test
  void anOperationThatWaitsForItsRegistrarFailsAlone() throws Exception {
    storage.ignoringInterrupts();
    List<Callable<?>> waits =
        List.of(
            () -> registrar.applyAndWait(note(), Principal.MASTER),
            () -> write().join(),
            () -> write().thenApply(it -> it).get(),
            () -> {
              registrar.confirmLeadership(Duration.ofHours(1));
              return true;
            },
            () -> {
              registrar.close();
              return true;
            });
    for (Callable<?> wait : waits) {
      assertThatThrownBy(() -> registrar.applyAndWait(edit -> call(wait), Principal.MASTER))
          .hasMessageContaining("an operation or a RegistrarObserver must not wait");
    }
    assertThat(write().join()).isInstanceOf(Outcome.Applied.class);
  }

  private Outcome<String> allOfTwo() {
    CompletableFuture<Outcome<String>> first = write();
    CompletableFuture.allOf(first, write()).join();
    return first.join();
  }

  private void assertApplied(Callable<?> wait) {
    for (int run = 0; run < 20; run++) { // a quick commit may end before the wait begins
      assertThat(inCallback(wait).join()).isInstanceOf(Outcome.Applied.class);
    }
  }

  /** The commit is held, so that the callback cannot run on this thread. */
  private <T> CompletableFuture<T> inCallback(Callable<T> callback) {
    Gate commit = storage.thenWait();
    CompletableFuture<T> result = write().thenApply(outcome -> call(callback));
    commit.open.countDown();
    return result;
  }

  private static <T> T call(Callable<T> step) {
    try {
      return step.call();
    } catch (Exception e) {
      throw new CompletionException(e);
    }
  }

  private CompletableFuture<Outcome<String>> write() {
    return registrar.apply(note(), Principal.MASTER);
  }

  private Operation<String> note() {
    Note note = new Note("n" + notes.incrementAndGet());
    return edit -> {
      edit.put(NOTE, note);
      return note.id();
    };
  }
}
