package io.registrar.internal.elector.candidacy;

import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.spi.DurationText;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An administrator's operation for a master that cannot lead because of a record. The elector runs
 * it once it has won the election and verified the registry, without decoding any record.
 * Thread-safe.
 */
public final class PendingRepair {
  /**
   * The repair that waits; null if none does. The elector takes it out to run it, or its caller to
   * withdraw it, so only one of the two happens.
   */
  private final AtomicReference<@Nullable Consumer<Opening>> asked = new AtomicReference<>();

  /** Takes the registry over for the repair. */
  @FunctionalInterface
  public interface Opening {
    Registrar open() throws RecoveryException;
  }

  /**
   * Blocks until the operation has run. Nothing is changed if the election is not won in time.
   *
   * @throws UnavailableException if it was not won, or another repair is waiting
   * @throws RegistrarException as from a recovery, or from {@code Registrar.apply}
   */
  public <R> Outcome<R> run(Operation<R> operation, Principal principal, Duration election)
      throws UnavailableException, RegistrarException, InterruptedException {
    CompletableFuture<Outcome<R>> outcome = new CompletableFuture<>();
    Consumer<Opening> repair =
        opening -> {
          try (Registrar registrar = opening.open()) {
            outcome.complete(registrar.apply(operation, principal).join());
          } catch (RecoveryException | RuntimeException | Error e) {
            outcome.completeExceptionally(e);
          }
        };
    if (!asked.compareAndSet(null, repair)) {
      throw new UnavailableException("another repair is waiting for the election; try again");
    }
    try {
      CountDownLatch ended = new CountDownLatch(1);
      outcome.whenComplete((done, failed) -> ended.countDown());
      if (!ended.await(election.toNanos(), TimeUnit.NANOSECONDS)
          && asked.compareAndSet(repair, null)) {
        throw new UnavailableException(
            "nothing was changed: this master has not won the election within "
                + DurationText.format(election)
                + "; if another leads, ask that one");
      }
      return LeadingRegistrar.await(outcome);
    } finally {
      asked.compareAndSet(repair, null);
    }
  }

  public boolean isAsked() {
    return asked.get() != null;
  }

  /** Runs the operation that waits, if any. Call it only while holding the lease. */
  public void perform(Opening opening) {
    Consumer<Opening> repair = asked.getAndSet(null);
    if (repair != null) {
      repair.accept(opening);
    }
  }
}
