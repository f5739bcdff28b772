package io.registrar.internal.registrar.commit;

import io.registrar.internal.registrar.outcome.OutcomeFuture;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Confirms the lead for readers, unless the storage is in trouble: they would then fill a server's
 * threads. Once a confirmation has failed or is late, no reader waits until one has succeeded.
 * Thread-safe.
 */
final class ReadConfirmations {
  private final Supplier<OutcomeFuture<?>> ask;
  private final Duration patience;

  /** The confirmation that nobody waits for; null while the storage answers. */
  private @Nullable OutcomeFuture<?> probe;

  ReadConfirmations(Supplier<OutcomeFuture<?>> ask, Duration patience) {
    this.ask = ask;
    this.patience = patience;
  }

  /** Whether a confirmation that began after this call has succeeded. */
  boolean confirm() throws InterruptedException {
    if (isInTrouble()) {
      return false;
    }
    OutcomeFuture<?> own = ask.get();
    try {
      own.getWithoutSpinning(patience.toNanos());
      return true;
    } catch (ExecutionException | TimeoutException e) { // the writer logs the cause
      keep(own);
      return false;
    }
  }

  private synchronized boolean isInTrouble() {
    if (probe != null && probe.isDone()) {
      probe = hasSucceeded(probe) ? null : ask.get();
    }
    return probe != null;
  }

  private synchronized void keep(OutcomeFuture<?> late) {
    probe = late;
  }

  private static boolean hasSucceeded(OutcomeFuture<?> done) {
    return !done.isCompletedExceptionally();
  }
}
