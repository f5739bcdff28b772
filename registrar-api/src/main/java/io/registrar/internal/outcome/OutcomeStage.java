package io.registrar.internal.outcome;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that depends on an outcome, and tells that outcome when a thread is about to wait. */
final class OutcomeStage<T> extends CompletableFuture<T> {
  private final OutcomeFuture<?> outcome;

  OutcomeStage(OutcomeFuture<?> outcome) {
    this.outcome = outcome;
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    beforeWait();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    beforeWait();
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    beforeWait();
    return super.join();
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new OutcomeStage<>(outcome);
  }

  private void beforeWait() {
    if (!isDone()) {
      outcome.beforeWaitForStage();
    }
  }
}
