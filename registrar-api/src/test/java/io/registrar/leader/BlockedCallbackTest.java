package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.CapturedLog;
import io.registrar.Principal;
import io.registrar.Progress;
import io.registrar.Registrar;
import io.registrar.RegistryMove;
import io.registrar.memory.SharedMemory;
import io.registrar.operation.NoteDecision;
import io.registrar.spi.CommitUnknownException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of an elector while an outcome's callback holds up all later ones. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedCallbackTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path work;
  private final FaultInjectingStorage storage = new FaultInjectingStorage(new SharedMemory()::open);
  private final RecordingMaster master = new RecordingMaster();
  private final Semaphore release = new Semaphore(0);
  private LeaderElector elector;

  @BeforeEach
  void start() {
    elector = LeaderElector.on("memory", work, storage).listener(master).start();
  }

  @AfterEach
  void close() {
    release.release();
    elector.close();
  }

  @Tag("slow")
  @Test
  void itShowsInHealthAndInTheLogUntilItReturns() {
    try (var log = new CapturedLog("io.registrar.internal.registrar.calls")) {
      inCallback(this::blockUntilReleased);
      await().atMost(PATIENCE).until(() -> log.stacks().contains("blockUntilReleased"));
    }
    assertThat(elector.health().state()).isEqualTo(LeaderHealth.State.LEADING);
    assertThat(elector.health().explanation()).contains("callback", "registrar-outcomes");

    release.release();
    await().atMost(PATIENCE).until(() -> elector.health().explanation().isEmpty());
  }

  @Tag("slow")
  @Test
  void itDoesNotKeepTheLeadWithARegistrarThatHasEnded() {
    CompletableFuture<Boolean> blocked = inCallback(this::blockUntilReleased);
    await().atMost(PATIENCE).until(release::hasQueuedThreads);
    storage.inject("commit", new CommitUnknownException("no answer"));
    master.awaitLead().apply(new NoteDecision("noted", "thing", "a", ""), Principal.MASTER);

    assertThat(master.awaitStop(1).explanation()).contains("no answer");
    assertThat(blocked).isNotDone();
  }

  @Test
  void aCallbackClosesTheElector() {
    CompletableFuture<LeaderEnd> end =
        inCallback(
            () -> {
              elector.close();
              return elector.ended().join();
            });
    assertThat(end.join().reason()).isEqualTo(LeaderEnd.Reason.CLOSED);
  }

  @Test
  void aMoveInACallbackIsRefusedBeforeTheTargetIsOpened() {
    FaultInjectingStorage target = new FaultInjectingStorage(new SharedMemory()::open);
    var place = new RegistryMove.Place("next", "");
    assertThatThrownBy(inCallback(() -> elector.move(target, place, Progress.NONE))::join)
        .hasMessageContaining("a move waits for the thread registrar-outcomes");
    assertThat(target.opened).hasValue(0);
  }

  private boolean blockUntilReleased() {
    release.acquireUninterruptibly();
    return true;
  }

  /**
   * Runs code in an outcome's callback. The operation waits until the callback is attached, so that
   * it cannot run on this thread.
   */
  private <T> CompletableFuture<T> inCallback(Callable<T> callback) {
    Registrar registrar = master.awaitLead();
    CompletableFuture<Boolean> registered = new CompletableFuture<>();
    CompletableFuture<T> result =
        registrar
            .apply(edit -> registered.join(), Principal.MASTER)
            .thenApply(
                outcome -> {
                  try {
                    return callback.call();
                  } catch (Exception e) {
                    throw new CompletionException(e);
                  }
                });
    registered.complete(true);
    return result;
  }
}
