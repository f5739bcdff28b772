package io.registrar.tck.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** More trials at a time would need more connections than a backend's engine may allow. */
class LanesTest {
  @Test
  void aTrialBesideTheOthersTakesOneOfTheirLanes() throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    Lanes lanes = new Lanes(threads, new Trials(null, 0, threads));
    AtomicInteger begun = new AtomicInteger();
    CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
    Runnable trial =
        () -> {
          begun.incrementAndGet();
          mayEnd.join();
        };
    var eight = Collections.nCopies(8, Combination.withoutFault(SpiCall.RENEWAL, StartState.USUAL));
    try {
      Future<?> beside = lanes.start(trial);
      Future<?> others =
          threads.submit(
              () -> {
                lanes.run(eight, () -> true, it -> trial.run());
                return true;
              });
      Deadline.after(Duration.ofMinutes(2))
          .await(
              "all lanes to be taken",
              () -> begun.get() > 8 || (begun.get() == 8 && lanes.free().hasQueuedThreads()));
      assertThat(begun).hasValue(8);

      mayEnd.complete(true);
      beside.get();
      others.get();
      assertThat(begun).hasValue(9);
    } finally {
      mayEnd.complete(true);
      threads.shutdown();
    }
  }
}
