package io.registrar.internal.elector.term;

import static io.registrar.internal.elector.term.BareTerm.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistrarEndedException;
import io.registrar.RegistryMove;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.elector.loop.ElectorParts;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.commit.Ending;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LapsingLeases;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.RecordingMaster;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Whatever works for a term ends before the lease is given back, or the master stays out. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TermWorkTest {
  private static final Duration A_WHILE = Duration.ofMillis(150);

  @AutoClose private final BareTerm bare;
  private final CompletableFuture<Boolean> started = new CompletableFuture<>();
  private final CompletableFuture<Boolean> working = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();

  enum Work {
    START_LEADING,
    STOP_LEADING,
    TASK,
    OPERATION,
    SESSION_CLOSE
  }

  TermWorkTest() throws Exception {
    bare = new BareTerm();
  }

  @AfterEach
  void release() {
    released.complete(true);
  }

  @ParameterizedTest
  @EnumSource
  void theLeaseIsGivenBackLast(Work work) throws Exception {
    Future<EndReason> end = bare.serve(LeaderListener.all(first -> {}, doing(work), last -> {}));
    started.get();
    bare.term.end(EndReason.HANDED_OVER);
    working.get();

    assertThat(bare.resigned).failsWithin(A_WHILE);
    release();
    assertThat(end.get()).isEqualTo(EndReason.HANDED_OVER);
    assertThat(bare.resigned).isDone();
    assertThatThrownBy(() -> bare.registrar.applyAndWait(edit -> true))
        .isInstanceOf(RegistrarEndedException.class);
  }

  @Test
  void aListenerThatIsListedTwiceLeadsOnce() throws Exception {
    var twice = new RecordingMaster();
    Future<EndReason> end = bare.serve(LeaderListener.all(twice, LeaderListener.all(twice)));
    twice.awaitLead();
    bare.term.end(EndReason.HANDED_OVER);
    end.get();
    assertThat(twice.told).containsExactly("start", "stop");
  }

  @Test
  void aTermThatIsOverStartsNoListener() throws Exception {
    bare.term.end(EndReason.LEASE_LOST);
    bare.serve(registrar -> started.complete(true)).get();
    assertThat(started).isNotDone();
    assertThat(bare.resigned).isDone();
  }

  @Test
  void aMasterThatStandsDownDuringItsTakeoverStartsNoListener(@TempDir Path work) throws Exception {
    Storage slow =
        new ForwardingStorage(new SharedMemory().open()) {
          @Override
          public StorageSession acquire(String owner, Floor floor, Duration timeout)
              throws StorageException {
            work();
            return super.acquire(owner, floor, timeout);
          }
        };
    var first = new CompletableFuture<String>();
    try (var elector =
        LeaderElector.on("memory", work, () -> slow)
            .listener(registrar -> first.complete("a start"))
            .start()) {
      elector.ended().thenRun(() -> first.complete("the end"));
      working.get();
      Thread asking = Daemons.start("asking", elector::standDown);
      await()
          .pollInterval(Duration.ofMillis(1))
          .atMost(LONG)
          .until(() -> asking.getState() == Thread.State.TIMED_WAITING || !asking.isAlive());
      release();
      assertThat(first.get()).isEqualTo("the end");
    }
  }

  @Test
  void theInterruptThatEndsTheWorkDoesNotCutItsStopShort() throws Exception {
    var interrupted = new CompletableFuture<Boolean>();
    bare.serve(
        new LeaderListener() {
          @Override
          public void startLeading(Registrar registrar) {
            bare.term.end(EndReason.HANDED_OVER);
            while (!Thread.currentThread().isInterrupted()) {
              LockSupport.park();
            }
          }

          @Override
          public void stopLeading(LeaderEnd why) {
            interrupted.complete(Thread.interrupted());
          }
        });
    assertThat(interrupted.get()).isFalse();
  }

  @Test
  void aListenerThatFailsToStopEndsTheMaster() throws Exception {
    released.completeExceptionally(new IllegalStateException("it works on"));
    Future<EndReason> end = bare.serve(doing(Work.STOP_LEADING));
    started.get();
    bare.term.end(EndReason.HANDED_OVER);
    assertThat(end.get().remedy()).isEqualTo(Ending.Remedy.NEW_PROCESS);
    assertThat(end.get().explanation()).contains("it works on");
  }

  @ParameterizedTest
  @CsvSource({
    "TASK,          true,  STANDBY, true,  STAND_BY",
    "START_LEADING, true,  STANDBY, true,  NEW_PROCESS",
    "STOP_LEADING,  true,  STANDBY, true,  NEW_PROCESS",
    "TASK,          false, STANDBY, true,  NEW_PROCESS",
    "TASK,          true,  EXIT,    true,  NEW_PROCESS",
    "TASK,          true,  STANDBY, false, NEW_PROCESS"
  })
  void onlyTheTaskOfAMasterThatStandsByMayBeLate(
      Work work, boolean elected, AfterLostLead choice, boolean handsOver, Ending.Remedy remedy)
      throws Exception {
    Term term = elected ? bare.term : bare.termWith(Optional.empty());
    var late = new LateRuns(LateRuns.LIMIT);
    var listeners = new TermListeners(doing(work), term, () -> choice, late);
    listeners.start();
    started.get();
    EndReason why = handsOver ? EndReason.HANDED_OVER : EndReason.CLOSED;
    term.end(why);

    assertThat(listeners.stop(why, Duration.ZERO).remedy()).isEqualTo(remedy);
    assertThat(late.trouble().isPresent()).isEqualTo(remedy == Ending.Remedy.STAND_BY);
    assertThat(late.overdue()).isEmpty();
    release();
    await().pollInterval(Duration.ofMillis(1)).atMost(LONG).until(() -> late.trouble().isEmpty());
  }

  @Test
  void aLateRunKeepsItsMasterOutOfTheElectionAfterAMoveToo(@TempDir Path work) throws Exception {
    try (var elector = LeaderElector.on("memory", work, new SharedMemory()::open).start()) {
      elector.awaitLead(LONG);
      var state = ElectorView.of(elector);
      var run =
          new ListenerThread("late", doing(Work.TASK), bare.term, () -> AfterLostLead.STANDBY);
      var target = new LapsingLeases(new SharedMemory());
      // A real run would take ten seconds to be late, so it is noted as the storage changes.
      state.follow(
          () -> {
            if (state.terms().ended(LeaderEnd.Reason.RESIGNED) > 0) {
              ElectorParts.lateRuns(state).note(List.of(run), Duration.ZERO);
              working.complete(true);
            }
          });
      elector.move(target, new RegistryMove.Place("other", ""), Progress.NONE);
      working.get();
      assertThatThrownBy(() -> elector.awaitLead(A_WHILE)).isInstanceOf(UnavailableException.class);
      assertThat(target.campaigns).as("only the move has tried the election").hasValue(1);
    }
  }

  private LeaderListener doing(Work work) {
    return switch (work) {
      case START_LEADING -> registrar -> work();
      case TASK -> LeaderListener.every(LONG, registrar -> work());
      case OPERATION -> registrar -> registrar.apply(edit -> work());
      case SESSION_CLOSE ->
          registrar -> {
            bare.onSessionClose = this::work;
            started.complete(true);
          };
      case STOP_LEADING ->
          new LeaderListener() {
            @Override
            public void startLeading(Registrar registrar) {
              started.complete(true);
            }

            @Override
            public void stopLeading(LeaderEnd why) {
              work();
            }
          };
    };
  }

  /** Ignores interrupts. */
  private boolean work() {
    started.complete(true);
    working.complete(true);
    return released.join();
  }
}
