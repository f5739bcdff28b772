package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.ScriptedStorage.Gate;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.StorageException;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** However a registrar or an elector ends, each caller is answered and each watch is up to date. */
class InFlightAtTheEndTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final RecordType<Item> ITEM = RecordType.json("item", Item.class, Item::id);

  private record Item(String id) {}

  enum End {
    CLOSED,
    FENCED,
    OUTCOME_UNKNOWN
  }

  enum Call {
    APPLY,
    APPLY_AND_WAIT,
    CONFIRM
  }

  enum ElectorsWatch {
    OF_A_TYPE,
    OF_ALL,
    RESUMABLE
  }

  private final ScriptedStorage storage = new ScriptedStorage();
  private final Gate gate = new Gate();
  private final CompletableFuture<Watch.Update<?>> lastState = new CompletableFuture<>();
  private Registrar registrar;

  /** With a trusted clock, the registrar submits nothing of its own. */
  @BeforeEach
  void recover() throws RecoveryException {
    registrar =
        Registrar.recover(
            storage,
            RegistrarOptions.leading(new MasterInfo("m1", "localhost", "", ""))
                .types(List.of(ITEM))
                .trustedClock(Clock.systemUTC())
                .build());
  }

  @AfterEach
  void close() {
    gate.open.countDown();
    registrar.close();
  }

  static Stream<Arguments> callsAndEnds() {
    return Stream.of(Call.values())
        .flatMap(call -> Stream.of(End.values()).map(end -> Arguments.of(call, end)));
  }

  @ParameterizedTest
  @MethodSource("callsAndEnds")
  void aCallThatIsAcceptedBeforeTheEndAndQueuedAfterItIsRefused(Call call, End end)
      throws Exception {
    QueueHooks.in(registrar).beforeAdding(gate::pass);
    Future<?> answer = begin(call);
    awaitGate();
    end(end);
    gate.open.countDown();

    assertRefused(answer);
    assertThat(registrar.queued()).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void aCallThatWaitsBehindTheLastCommitIsRefused(Call call) throws Exception {
    storage.then(
        (session, batch, timeout) -> {
          gate.pass();
          throw new CommitUnknownException("no answer from the disk");
        });
    var inFlight = registrar.apply(put("in flight"));
    awaitGate();
    Future<?> answer = begin(call);
    await().atMost(PATIENCE).until(() -> registrar.queued() == 1);
    gate.open.countDown();

    assertThat(inFlight)
        .failsWithin(PATIENCE)
        .withThrowableThat()
        .withCauseInstanceOf(OutcomeUnknownException.class);
    assertRefused(answer);
  }

  @ParameterizedTest
  @EnumSource
  void aListenerThatIsBusyAtTheEndStillGetsTheLastState(End end) throws Exception {
    try (Watch watch = registrar.watch(ITEM, this::listen)) {
      awaitGate();
      registrar.applyAndWait(put("last")).result();
      end(end);

      assertGetsTheLastState(watch);
    }
  }

  @ParameterizedTest
  @EnumSource
  void soDoesTheListenerOfAnElector(ElectorsWatch kind, @TempDir Path work) throws Exception {
    LeaderElector elector =
        LeaderElector.on("memory", work, new SharedMemory()::open).types(ITEM).start();
    Watch watch;
    try (elector) {
      Registrar leading = elector.awaitLead(PATIENCE);
      watch =
          switch (kind) {
            case OF_A_TYPE -> elector.watch(ITEM, this::listen);
            case OF_ALL -> elector.watchAll(this::listen);
            case RESUMABLE -> elector.watchAfter(ITEM, "", event -> listen(event.update()));
          };
      awaitGate();
      leading.applyAndWait(put("last")).result();
    }

    try (watch) {
      assertGetsTheLastState(watch);
    }
  }

  private void listen(Watch.Update<?> update) {
    gate.pass();
    if (update.registry().get(ITEM, "last").isPresent()) {
      lastState.complete(update);
    }
  }

  private void assertGetsTheLastState(Watch watch) {
    await().atMost(PATIENCE).until(() -> watch.trouble().orElse("").contains("has ended"));
    gate.open.countDown();
    assertThat(lastState).succeedsWithin(PATIENCE);
    assertThat(lastState.join().changes().stream().map(it -> it.id())).contains("last");
  }

  private void assertRefused(Future<?> answer) {
    assertThat(answer)
        .failsWithin(PATIENCE)
        .withThrowableThat()
        .satisfies(
            thrown ->
                assertThat(Stream.<Throwable>iterate(thrown, it -> it != null, Throwable::getCause))
                    .hasAtLeastOneElementOfType(RegistrarEndedException.class));
    assertThat(registrar.registry().get(ITEM, "late")).isEmpty();
  }

  private Future<?> begin(Call call) {
    Callable<Object> body =
        () ->
            switch (call) {
              case APPLY -> registrar.apply(put("late")).get();
              case APPLY_AND_WAIT -> registrar.applyAndWait(put("late")).result();
              case CONFIRM -> {
                registrar.confirmLeadership(PATIENCE.multipliedBy(2));
                yield true;
              }
            };
    FutureTask<Object> answer = new FutureTask<>(body);
    Thread caller = new Thread(answer, "caller");
    caller.setDaemon(true);
    caller.start();
    return answer;
  }

  private void end(End end) {
    switch (end) {
      case CLOSED -> registrar.close();
      case FENCED -> failACommit(new FencedException("another master leads"));
      case OUTCOME_UNKNOWN -> failACommit(new CommitUnknownException("no answer from the disk"));
    }
    assertThat(registrar.terminated()).succeedsWithin(PATIENCE);
  }

  private void failACommit(StorageException failure) {
    storage.thenFail(failure);
    assertThat(registrar.apply(put("failed"))).failsWithin(PATIENCE);
  }

  private void awaitGate() throws InterruptedException {
    assertThat(gate.reached.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  private static Operation<Boolean> put(String id) {
    return edit -> {
      edit.put(ITEM, new Item(id));
      return true;
    };
  }
}
