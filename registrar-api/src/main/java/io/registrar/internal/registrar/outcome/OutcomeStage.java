package io.registrar.internal.registrar.outcome;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that depends on an outcome, and tells that outcome when a thread is about to wait. */
class OutcomeStage<T> extends CompletableFuture<T> {
  private final Runnable tell;

  OutcomeStage(Runnable tell) {
    this.tell = tell;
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
    return new OutcomeStage<>(tell);
  }

  private void beforeWait() {
    if (!isDone()) {
      tell.run();
    }
  }
}
