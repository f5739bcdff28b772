package io.registrar.log.internal.runtime;

import io.registrar.log.internal.consensus.step.Delivery;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.consensus.step.RequestResult;
import io.registrar.log.replica.ReplicaEndedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** The answer to one request: waited for by its caller, given by the replica's thread. */
public final class PendingRequest {
  /** Whether the replica knows of the request. */
  private enum Stage {
    WAITING,
    GIVEN,
    WITHDRAWN
  }

  private final RequestId request;
  private final Consumer<PendingRequest> canceller;
  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.WAITING);
  private final CompletableFuture<Delivery> end = new CompletableFuture<>();

  PendingRequest(RequestId request, Consumer<PendingRequest> canceller) {
    this.canceller = canceller;
    this.request = request;
  }

  RequestId request() {
    return request;
  }

  /** The replica's thread takes it up; false if the caller was faster and has withdrawn it. */
  boolean give() {
    return stage.compareAndSet(Stage.WAITING, Stage.GIVEN);
  }

  /** Whether it is withdrawn before the replica knew of it: then it certainly has no effect. */
  boolean withdraw() {
    boolean certain = stage.compareAndSet(Stage.WAITING, Stage.WITHDRAWN);
    if (certain) {
      settle(new RequestResult.Refused(RequestResult.Reason.WITHDRAWN));
    }
    return certain;
  }

  void settle(RequestResult result) {
    end.complete(new Delivery.Settled(request, result));
  }

  void complete(Delivery delivery) {
    end.complete(delivery);
  }

  /** The replica has ended: certain if it never knew of this. */
  void fail(ReplicaEndedException why) {
    if (!withdraw()) {
      end.completeExceptionally(why);
    }
  }

  boolean isDone() {
    return end.isDone();
  }

  Delivery await(long nanos) throws InterruptedException, TimeoutException, ReplicaEndedException {
    try {
      return end.get(Math.max(0, nanos), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ReplicaEndedException ended) {
        throw new ReplicaEndedException(String.valueOf(ended.getMessage()), ended);
      }
      throw new IllegalStateException("an answer failed in a way that is not one", e);
    }
  }

  /**
   * Waits for the answer. When the time has run out, or the thread is interrupted, the request is
   * given up, and the answer says what that means: {@link RequestResult.Reason#WITHDRAWN} is
   * certain, {@link RequestResult.Unknown} is not. The interrupt's flag stays set.
   *
   * @throws ReplicaEndedException the replica has ended, and the request's outcome is unknown
   */
  public Delivery awaitOrCancel(long nanos) throws ReplicaEndedException {
    try {
      return await(nanos);
    } catch (TimeoutException e) {
      return giveUp();
    } catch (InterruptedException e) {
      try {
        return giveUp();
      } finally {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Gives the request up: whoever awaits it is told so soon. */
  void cancel() {
    canceller.accept(this);
  }

  Delivery giveUp() throws ReplicaEndedException {
    cancel();
    // The replica's thread may hang in the disk: this wait is short, and bounds the caller's call.
    try {
      return await(TimeUnit.MILLISECONDS.toNanos(200));
    } catch (TimeoutException e) {
      return new Delivery.Settled(request, new RequestResult.Unknown());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Delivery.Settled(request, new RequestResult.Unknown());
    }
  }
}
