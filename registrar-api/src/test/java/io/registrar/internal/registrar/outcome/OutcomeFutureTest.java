package io.registrar.internal.registrar.outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.internal.registrar.calls.ForeignCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class OutcomeFutureTest {
  private final OutcomeFuture<String> future =
      new OutcomeFuture<>(new WaitPolicy(new ForeignCalls()));

  @Test
  void waitersWakeOnSettleAndCallbacksRunOnComplete() throws Exception {
    List<Thread> ranOn = new ArrayList<>();
    CompletableFuture<Void> all =
        CompletableFuture.allOf(future).thenRun(() -> ranOn.add(Thread.currentThread()));
    future.thenAccept(value -> ranOn.add(Thread.currentThread()));
    future.settle("done");
    assertThat(future.get()).isEqualTo("done");
    assertThat(future.join()).isEqualTo("done");
    assertThat(future.get(1, TimeUnit.SECONDS)).isEqualTo("done");
    assertThat(future).isDone();
    assertThat(future.getNow("absent")).isEqualTo("done");
    assertThat(future.get(0, TimeUnit.SECONDS)).isEqualTo("done");
    assertThat(ranOn).as("nothing runs where it is settled").isEmpty();
    Thread teller = new Thread(() -> future.complete("done"));
    teller.start();
    teller.join();
    assertThat(ranOn).containsExactly(teller, teller);
    assertThat(all).isDone();
  }

  /** The text shows the state that {@code state()} of later Java reads. */
  @Test
  void aFutureWithoutStagesIsCompleteOnceItsValueIsSeen() {
    assertThatThrownBy(future::resultNow).isInstanceOf(IllegalStateException.class);
    future.settle("done");

    assertThat(future.join()).isEqualTo("done");

    assertThat(future.toString()).contains("Completed normally");
  }

  @Test
  void aStageWaitsForItsTurnAlthoughTheValueIsSeen() {
    future.settle("done");
    CompletableFuture<String> stage = future.thenApply(value -> value);

    assertThat(future.resultNow()).isEqualTo("done");

    assertThat(stage).isNotDone();
    future.deliver();
    assertThat(stage).isCompletedWithValue("done");
  }

  @Test
  void failureReachesWaiters() {
    future.completeExceptionally(new IllegalStateException("no"));
    assertThatThrownBy(future::get)
        .isInstanceOf(ExecutionException.class)
        .hasRootCauseMessage("no");
  }

  /** A registrar that ends fails all that it still holds, as having had no effect. */
  @Test
  void aLaterFailureDoesNotReplaceOneThatAwaitsDelivery() {
    assertThat(future.settleExceptionally(new IllegalStateException("unknown"))).isTrue();
    assertThat(future.settleExceptionally(new IllegalStateException("no effect"))).isFalse();
    future.deliver();
    assertThatThrownBy(future::get).hasRootCauseMessage("unknown");
  }

  @Test
  void waitersWakeOnCompleteWithoutSettle() throws Exception {
    Thread teller = new Thread(() -> future.complete("late"));
    CompletableFuture<String> got = CompletableFuture.supplyAsync(future::join);
    teller.start();
    assertThat(got.get(10, TimeUnit.SECONDS)).isEqualTo("late");
  }

  @Test
  void aWaitEndsByItsTimeout() {
    assertThatThrownBy(() -> future.get(5, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    assertThatThrownBy(() -> future.get(5, TimeUnit.NANOSECONDS))
        .isInstanceOf(TimeoutException.class);
  }

  @Test
  void aWaitEndsByAnInterrupt() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(future::get).isInstanceOf(InterruptedException.class);
  }

  @Test
  void aCancelledOneSaysSo() {
    future.cancel(true);
    future.settle("too late");
    assertThatThrownBy(future::get).isInstanceOf(CancellationException.class);
  }

  @Test
  void cancelFailsOnceTheValueIsVisible() throws Exception {
    future.settle("done");
    assertThat(future.cancel(true)).isFalse();
    assertThat(future).isNotCancelled();
    assertThat(future.get()).isEqualTo("done");
  }
}
