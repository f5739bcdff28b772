package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.ScriptedStorage.Gate;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.FencedException;
import io.registrar.spi.LimitExceededException;
import io.registrar.spi.Limits;
import io.registrar.watch.Watch;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a registrar promises about order, in the situations that tempt it to break the promise. */
class OrderTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final RecordType<Entry> ENTRY = RecordType.json("entry", Entry.class, Entry::id);

  /** Its place is the number of entries that were there before it. */
  private record Entry(String id, int place) {}

  enum Batches {
    ONE,
    CUT_TO_THE_LIMITS,
    REJECTED_AND_SPLIT
  }

  private final ScriptedStorage storage = new ScriptedStorage().ignoringInterrupts();
  private final List<String> told = new CopyOnWriteArrayList<>();
  private Gate gate = new Gate();
  private Registrar registrar;

  @AfterEach
  void close() {
    gate.open.countDown();
    registrar.close();
  }

  @Test
  void applyAndWaitDoesNotOvertakeWhatTheWriterHasYetToTake() throws Exception {
    recover();
    QueueHooks.in(registrar).beforeTheWriterLooks(gate::pass);
    var wakesTheWriter = registrar.apply(edit -> true);
    awaitGate();
    var first = registrar.apply(append("first"));
    int queued = registrar.queued();

    var second = new FutureTask<>(() -> registrar.applyAndWait(append("second")));
    new Thread(second, "caller").start();
    await().atMost(PATIENCE).until(() -> second.isDone() || registrar.queued() > queued);
    gate.open.countDown();

    assertThat(List.of(wakesTheWriter, first, second))
        .allSatisfy(it -> assertThat(it).succeedsWithin(PATIENCE));
    assertThat(List.of(placeOf("first"), placeOf("second"))).containsExactly(0, 1);
  }

  @ParameterizedTest
  @EnumSource
  void operationsTakeEffectAndAreAnsweredInTheOrderOfTheirSubmission(Batches batches)
      throws Exception {
    if (batches == Batches.CUT_TO_THE_LIMITS) {
      storage.limits(new Limits(1 << 20, 4 << 20, 4_000));
    }
    recover();
    List<CompletableFuture<?>> answers = new ArrayList<>(List.of(holdACommit()));
    if (batches == Batches.REJECTED_AND_SPLIT) {
      storage.thenFail(new LimitExceededException("maxBatchBytes", 1, 2, null));
    }
    List<String> ids = IntStream.range(0, 40).mapToObj(i -> "e" + (99 - i)).toList();
    int ballast = batches == Batches.CUT_TO_THE_LIMITS ? 150 : 0;
    for (String id : ids) {
      Operation<Entry> operation =
          edit -> {
            for (int i = 0; i < ballast; i++) {
              edit.put(ENTRY, new Entry(id + "-" + i, 0));
            }
            return append(id).perform(edit);
          };
      answers.add(tell(id, registrar.apply(operation)));
    }
    gate.open.countDown();

    assertThat(answers).allSatisfy(it -> assertThat(it).succeedsWithin(PATIENCE));
    assertThat(ids.stream().map(this::placeOf)).isSorted().doesNotHaveDuplicates();
    assertThat(told).containsExactlyElementsOf(ids);
  }

  @Test
  void anOutcomeThatWritesNothingKeepsItsTurn() throws Exception {
    recover();
    Operation<Boolean> faulty =
        edit -> {
          throw new ArithmeticException("by zero");
        };
    List<CompletableFuture<?>> answers =
        List.of(
            holdACommit(),
            tell("applied", registrar.apply(append("a"))),
            tell("unchanged", registrar.apply(edit -> true)),
            tell("faulty", registrar.apply(faulty)),
            tell("last", registrar.apply(append("b"))));
    gate.open.countDown();

    assertThat(answers).allSatisfy(it -> assertThat(it).succeedsWithin(PATIENCE));
    assertThat(told).containsExactly("applied", "unchanged", "faulty", "last");
  }

  @Test
  void failuresComeInOrderAndBeforeTheEnd() throws Exception {
    recover();
    storage.then(
        (session, batch, timeout) -> {
          gate.pass();
          throw new FencedException("another master leads");
        });
    var inFlight = tell("in flight", registrar.apply(append("a")));
    awaitGate();
    List<CompletableFuture<?>> answers =
        List.of(
            tell("the end", registrar.terminated()),
            inFlight,
            tell("queued", registrar.apply(append("b"))),
            tell("queued last", registrar.apply(append("c"))));
    gate.open.countDown();

    assertThat(answers).allSatisfy(it -> assertThat(it).succeedsWithin(PATIENCE));
    assertThat(told).containsExactly("in flight", "queued", "queued last", "the end");
  }

  @Test
  void aWatchGivesChangesInTheOrderOfTheirKeys() throws Exception {
    recover();
    BlockingQueue<List<String>> updates = new LinkedBlockingQueue<>();
    try (Watch watch =
        registrar.watch(
            ENTRY,
            update -> {
              gate.pass();
              updates.add(update.changes().stream().map(Watch.Change::id).toList());
            })) {
      awaitGate();
      for (String id : List.of("m", "z", "a")) {
        registrar.applyAndWait(append(id)).result();
      }
      gate.open.countDown();

      assertThat(updates.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isEmpty();
      assertThat(updates.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS))
          .containsExactly("a", "m", "next", "z");
      assertThat(watch.trouble()).isEmpty();
    }
  }

  private CompletableFuture<?> holdACommit() throws InterruptedException {
    gate = storage.thenWait();
    var held = registrar.apply(append("held"));
    awaitGate();
    return held;
  }

  private void awaitGate() throws InterruptedException {
    assertThat(gate.reached.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private CompletableFuture<?> tell(String name, CompletableFuture<?> answer) {
    return answer.handle((outcome, failure) -> told.add(name));
  }

  private static Operation<Entry> append(String id) {
    return edit -> {
      Entry entry = new Entry(id, edit.get(ENTRY, "next").map(Entry::place).orElse(0));
      edit.put(ENTRY, entry);
      edit.put(ENTRY, new Entry("next", entry.place() + 1));
      return entry;
    };
  }

  private int placeOf(String id) {
    return registrar.registry().get(ENTRY, id).orElseThrow().place();
  }

  /** With a trusted clock, the registrar submits nothing of its own. */
  private void recover() throws RecoveryException {
    registrar =
        Registrar.recover(
            storage,
            RegistrarOptions.leading(new MasterInfo("m1", "localhost", "", ""))
                .types(List.of(ENTRY))
                .trustedClock(Clock.systemUTC())
                .build());
  }
}
