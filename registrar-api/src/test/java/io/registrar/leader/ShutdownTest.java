package io.registrar.leader;

import static io.registrar.internal.elector.term.BareTerm.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistryMove;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.UnavailableException;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The process may exit once a shutdown returns, so it waits for each step of the term's end. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ShutdownTest {
  private static final Duration A_WHILE = Duration.ofMillis(100);

  private final SharedMemory memory = new SharedMemory();
  private final CompletableFuture<Boolean> mayStop = new CompletableFuture<>();
  private final RecordingMaster master =
      new RecordingMaster() {
        @Override
        public void stopLeading(LeaderEnd why) {
          super.stopLeading(why);
          mayStop.join();
        }
      };
  private final LeaderElector elector;
  private final Registrar term;

  ShutdownTest(@TempDir Path work) {
    elector = LeaderElector.on("memory", work, memory::open).listener(master).start();
    term = master.awaitLead();
  }

  @AfterEach
  void close() {
    mayStop.complete(true);
    elector.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itWaitsForTheHoldsAndThenForTheListener(boolean closes) {
    Watch hold = elector.holdLead().orElseThrow();
    Future<Boolean> returned = blockedIn(closes ? elector::close : elector::standDown);
    assertThat(elector.holdLead()).isEmpty();
    assertThat(elector.registrar()).containsSame(term);
    assertThat(LeadingRegistrar.of(term).isEnding()).as("expiry has stopped").isFalse();

    hold.close();
    assertThat(master.awaitStop(1).reason()).isEqualTo(LeaderEnd.Reason.CLOSED);
    assertThat(elector.registrar()).isEmpty();
    assertThat(elector.health().state()).isEqualTo(LeaderHealth.State.STANDING_BY);
    assertThat(returned).failsWithin(A_WHILE);
    assertThat(ElectorView.of(elector).closing()).isNotDone();

    mayStop.complete(true);
    assertThat(returned).succeedsWithin(LONG);
    assertThat(ElectorView.of(elector).closing().isDone()).isEqualTo(closes);
  }

  @Test
  void noMoveBeginsInATermThatIsOver() {
    blockedIn(elector::standDown);
    master.awaitStop(1);
    StorageSource target =
        () -> {
          throw new AssertionError("the target was opened");
        };
    assertThatThrownBy(() -> elector.move(target, new RegistryMove.Place("b", ""), Progress.NONE))
        .isInstanceOf(UnavailableException.class);
  }

  @Test
  void itWaitsForTheStorageToClose() {
    var mayClose = new CompletableFuture<Boolean>();
    mayStop.complete(true);
    elector.standDown();
    ElectorView.of(elector).closing().thenRun(mayClose::join);
    try {
      assertThat(blockedIn(elector::close)).failsWithin(A_WHILE);
    } finally {
      mayClose.complete(true);
    }
  }

  @Test
  void aListenerThatClosesItsElectorKeepsTheStorageUntilItHasStopped(@TempDir Path work) {
    var own = new CompletableFuture<LeaderElector>();
    var closedEarly = new CompletableFuture<Boolean>();
    LeaderListener closing =
        registrar -> {
          own.join().close();
          closedEarly.complete(ElectorView.of(own.join()).closing().isDone());
        };
    own.complete(
        LeaderElector.on("memory", work, new SharedMemory()::open).listener(closing).start());
    assertThat(closedEarly).succeedsWithin(LONG).isEqualTo(false);
    assertThat(ElectorView.of(own.join()).closing()).succeedsWithin(LONG);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOperationIsRefusedBeforeAnythingEnds(boolean closes) throws Exception {
    term.applyAndWait(
            edit ->
                assertThatThrownBy(closes ? elector::close : elector::standDown)
                    .isInstanceOf(IllegalStateException.class))
        .result();
    elector.holdLead().orElseThrow().close();
  }

  private static Future<Boolean> blockedIn(Runnable call) {
    var returned = new FutureTask<>(call, true);
    Thread thread = Daemons.start("asking", returned);
    await()
        .pollInterval(Duration.ofMillis(1))
        .atMost(LONG)
        .until(() -> returned.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    return returned;
  }
}
