package io.registrar.internal.elector.crash;

import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.Registrar;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes a record of the leader's own, for which no caller waits. */
public final class BackgroundWrite {
  private static final Logger LOG = LoggerFactory.getLogger(BackgroundWrite.class);

  private BackgroundWrite() {}

  /**
   * Submits the operation, and again a second after each failure, until the term is over.
   *
   * @param what names the record in the warning of a failure
   * @param put must be safe to repeat, since the outcome of a failure may be unknown
   */
  public static void start(Registrar registrar, String what, Operation<?> put) {
    registrar
        .apply(put, Principal.MASTER)
        .whenCompleteAsync(
            (outcome, failure) -> {
              if (failure != null && !registrar.hasTerminated()) {
                LOG.warn("cannot record {}; retrying: {}", what, failure.toString());
                start(registrar, what, put);
              }
            },
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
  }
}
