package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests repeated polling of the termination futures of a registrar and an elector. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PolledEndTest {
  @AutoClose private LeaderElector elector;
  private List<Supplier<CompletableFuture<?>>> ends;

  @BeforeEach
  void lead(@TempDir Path work) throws Exception {
    elector = LeaderElector.on("in_memory", work, Map.of()).start();
    Registrar registrar = elector.awaitLead(Duration.ofSeconds(20));
    ends = List.of(registrar::terminated, elector::ended);
  }

  @Test
  void pollingLeavesNothingBehind() {
    for (var end : ends) {
      var timedOut = new WeakReference<>(timedOut(end.get()));
      var unused = new WeakReference<>(end.get());
      for (int i = 0; i < 5_000; i++) {
        end.get();
      }
      pollUntilCollected(end);
      assertThat(timedOut.get()).isNull();
      assertThat(unused.get()).isNull();
    }
  }

  @Test
  void callbacksOnDroppedFuturesRunAndHeldFuturesComplete() throws Exception {
    CountDownLatch called = new CountDownLatch(4 * ends.size());
    var held = ends.stream().map(end -> timedOut(end.get())).toList();
    for (var end : ends) {
      end.get().thenRun(called::countDown);
      pollUntilCollected(end);
      attachLate(end, called);
      pollUntilCollected(end);
    }
    elector.close();
    called.await();
    held.forEach(CompletableFuture::join);
  }

  @Test
  void completingOrCancellingOneDisturbsNoOther() {
    for (var end : ends) {
      CompletableFuture<?> other = end.get();
      assertThat(end.get().cancel(true)).isTrue();
      assertThat(end.get().complete(null)).isTrue();
      assertThat(other).isNotDone();
      assertThat(end.get()).isNotDone();
    }
  }

  @Test
  void aCallbackMayWaitForAnotherFutureOfTheSameEnd() {
    var joined =
        ends.stream()
            .map(
                end -> {
                  CompletableFuture<?> earlier = end.get().thenRun(() -> {});
                  return end.get().thenRun(earlier::join);
                })
            .toList();
    elector.close();
    joined.forEach(CompletableFuture::join);
  }

  private static void attachLate(Supplier<CompletableFuture<?>> end, CountDownLatch called) {
    CompletableFuture<?> polled = timedOut(end.get());
    CompletableFuture<?> combined = timedOut(end.get());
    CompletableFuture<?> unused = end.get();
    pollUntilCollected(end);
    polled.thenRun(called::countDown);
    CompletableFuture.completedFuture(0).runAfterBoth(combined, called::countDown);
    CompletableFuture.allOf(unused, end.get()).thenRun(called::countDown);
  }

  private static CompletableFuture<?> timedOut(CompletableFuture<?> future) {
    assertThatThrownBy(() -> future.get(1, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    return future;
  }

  private static void poll(Supplier<CompletableFuture<?>> end) {
    for (int i = 0; i < 5_000; i++) {
      assertThat(end.get().isDone()).isFalse();
    }
  }

  private static void pollUntilCollected(Supplier<CompletableFuture<?>> end) {
    poll(end); // a future that is still held keeps its neighbours
    var first = new WeakReference<>(timedOut(end.get()));
    await()
        .until(
            () -> {
              poll(end);
              System.gc();
              return first.get() == null;
            });
  }
}
