package io.registrar.log.internal.runtime.loop;

import io.registrar.log.internal.consensus.step.ReplicaEvent;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.replica.ReplicaEndedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** A request in progress: awaited by its caller, completed by the replica's thread. */
public final class PendingRequest {
  /** Whether the request has reached the replica. */
  private enum Stage {
    WAITING,
    SUBMITTED,
    WITHDRAWN
  }

  private final RequestId request;
  private final Consumer<PendingRequest> canceller;
  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
  private final CompletableFuture<ReplicaEvent> end = new CompletableFuture<>();

  PendingRequest(RequestId request, Consumer<PendingRequest> canceller) {
    this.canceller = canceller;
    this.request = request;
  }

  RequestId request() {
    return request;
  }

  /** Claims the request for the replica's thread; false if the caller withdrew it first. */
  boolean claim() {
    return stage.compareAndSet(Stage.WAITING, Stage.SUBMITTED);
  }

  /** Withdraws the request unless it has reached the replica. True guarantees it has no effect. */
  boolean withdraw() {
    boolean certain = stage.compareAndSet(Stage.WAITING, Stage.WITHDRAWN);
    if (certain) {
      settle(new RequestResult.Refused(RequestResult.Reason.WITHDRAWN));
    }
    return certain;
  }

  void settle(RequestResult result) {
    end.complete(new ReplicaEvent.Settled(request, result));
  }

  void complete(ReplicaEvent delivery) {
    end.complete(delivery);
  }

  /** Called when the replica ends. A request that never reached it is withdrawn instead. */
  void fail(ReplicaEndedException why) {
    if (!withdraw()) {
      end.completeExceptionally(why);
    }
  }

  boolean isDone() {
    return end.isDone();
  }

  ReplicaEvent await(long nanos)
      throws InterruptedException, TimeoutException, ReplicaEndedException {
    try {
      return end.get(Math.max(0, nanos), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ReplicaEndedException ended) {
        throw new ReplicaEndedException(String.valueOf(ended.getMessage()), ended);
      }
      throw new IllegalStateException("a request failed with an unexpected exception", e);
    }
  }

  /**
   * Waits for the result. On timeout or interrupt the request is cancelled: {@link
   * RequestResult.Reason#WITHDRAWN} then guarantees that it had no effect, while {@link
   * RequestResult.Unknown} does not. Preserves the interrupt flag.
   *
   * @throws ReplicaEndedException if the replica has ended; the outcome is unknown
   */
  public ReplicaEvent awaitOrCancel(long nanos) throws ReplicaEndedException {
    try {
      return await(nanos);
    } catch (TimeoutException e) {
      return cancelAndAwait();
    } catch (InterruptedException e) {
      try {
        return cancelAndAwait();
      } finally {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Cancels the request; a waiting thread gets a result soon. */
  public void cancel() {
    canceller.accept(this);
  }

  ReplicaEvent cancelAndAwait() throws ReplicaEndedException {
    cancel();
    // The replica's thread may be stuck in disk I/O, so wait only briefly.
    try {
      return await(TimeUnit.MILLISECONDS.toNanos(200));
    } catch (TimeoutException e) {
      return new ReplicaEvent.Settled(request, new RequestResult.Unknown());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new ReplicaEvent.Settled(request, new RequestResult.Unknown());
    }
  }
}
