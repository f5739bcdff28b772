package io.registrar;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * Decides operations on another thread while the batch before them is being committed.
 *
 * <p>The operations stay pending and nobody is answered, so the result can be dropped at any time.
 * The writer waits for it before deciding anything itself, so operations never run concurrently.
 * Guarded by the writer lock.
 */
final class LookAhead implements AutoCloseable {

  private final Clock clock;
  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(task -> Registrar.daemon(task, "registrar-look-ahead"));
  private @Nullable CompletableFuture<PendingBatch> result;

  LookAhead(Clock clock) {
    this.clock = clock;
  }

  /** Starts filling an empty batch with as many of these operations as it can take. */
  void start(PendingBatch batch, List<Submission.OfOperation<?>> operations) {
    result = CompletableFuture.supplyAsync(() -> fill(batch, operations), executor);
  }

  /** Waits until no operation is running. A failure is left for {@link #take} to throw. */
  void await() {
    if (result != null) {
      result.handle((batch, error) -> true).join();
    }
  }

  /**
   * Waits for the batch, if one was started, and hands it over.
   *
   * @throws java.util.concurrent.CompletionException if an operation threw an {@link Error}
   */
  Optional<PendingBatch> take() {
    CompletableFuture<PendingBatch> started = result;
    result = null;
    return started == null ? Optional.empty() : Optional.of(started.join());
  }

  @Override
  public void close() {
    executor.shutdown();
    await();
  }

  private PendingBatch fill(PendingBatch batch, List<Submission.OfOperation<?>> operations) {
    for (Submission.OfOperation<?> operation : operations) {
      if (executor.isShutdown()
          || operation.isImpure()
          || batch.offer(operation, clock.instant()) == PendingBatch.Fit.FULL) {
        break;
      }
    }
    return batch;
  }
}
