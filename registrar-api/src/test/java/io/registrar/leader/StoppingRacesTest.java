package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.elector.view.ElectorView;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Registry;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What other threads see while an elector stands down or closes. */
class StoppingRacesTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  private final SharedMemory memory = new SharedMemory();
  private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  @TempDir private Path work;

  @AfterEach
  void release() {
    released.complete(true);
  }

  @Test
  void aSecondCloseWaitsForTheStorageToo() throws Exception {
    LeaderElector elector =
        start(
            new ForwardingStorage(memory.open()) {
              @Override
              public void close() {
                pass();
                super.close();
              }
            });
    elector.awaitLead(LONG);
    Thread first = started(elector::close);
    assertThat(reached).succeedsWithin(LONG);

    Thread second = started(elector::close);
    await().atMost(LONG).until(() -> !second.isAlive() || isIn(second, "get"));

    assertThat(second.isAlive()).isTrue();
    released.complete(true);
    await().atMost(LONG).until(() -> !first.isAlive() && !second.isAlive());
  }

  @Test
  void aCloseThatTheClosingItselfMakesReturnsAtOnce() throws Exception {
    LeaderElector elector = start(memory.open());
    elector.awaitLead(LONG);
    CompletableFuture<?> inner = ElectorView.of(elector).closing().thenRun(elector::close);

    elector.close();

    assertThat(inner).isCompleted();
  }

  @RepeatedTest(20)
  void noHoldIsGrantedAfterStandingDownDuringATakeover() throws Exception {
    Storage storage =
        new ForwardingStorage(memory.open()) {
          @Override
          public StorageSession acquire(String owner, Floor floor, Duration timeout)
              throws StorageException {
            pass();
            return super.acquire(owner, floor, timeout);
          }
        };
    try (LeaderElector elector = start(storage)) {
      assertThat(reached).succeedsWithin(LONG);
      Thread stopper = started(elector::standDown);
      await()
          .pollInterval(Duration.ofMillis(1))
          .atMost(LONG)
          .until(() -> isIn(stopper, "awaitStop"));
      released.complete(true);

      boolean granted = false;
      while (!granted && stopper.isAlive()) {
        granted = elector.holdLead().isPresent();
      }

      assertThat(granted).isFalse();
    }
  }

  @Test
  void aReadThatIsUnderWayOutlastsStandingDown() throws Exception {
    try (LeaderElector elector = start(memory.open())) {
      elector.awaitLead(LONG);
      memory.cutOff();
      FutureTask<Registry> read = new FutureTask<>(() -> elector.current(LONG));
      Thread reader = started(read);
      await().atMost(LONG).until(() -> isIn(reader, "sleep"));

      elector.standDown();
      await().during(Duration.ofMillis(300)).atMost(LONG).until(() -> !read.isDone());
      memory.reconnect();

      assertThat(read.get(LONG.toSeconds(), TimeUnit.SECONDS).version()).isPositive();
    }
  }

  private void pass() {
    reached.complete(true);
    released.join();
  }

  private LeaderElector start(Storage storage) {
    return LeaderElector.on("in_memory", work, () -> storage).start();
  }

  private static Thread started(Runnable task) {
    Thread thread = new Thread(task);
    thread.start();
    return thread;
  }

  private static boolean isIn(Thread thread, String method) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals(method));
  }
}
