package io.registrar.internal.recovery;

import io.registrar.RegistrarObserver;
import io.registrar.internal.outcome.Callbacks;
import io.registrar.internal.witness.UnfitRegistryException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An elector's part in one registrar. No promised signature may name these types, so they reach
 * {@code Registrar.recover} as the observer in its options.
 *
 * @param callbacks completes with the thread that answers the new registrar's callers
 * @param refusals learns why the recovery has failed
 */
public record RegistrarHost(
    Setup setup,
    KnownRecords known,
    CompletableFuture<Callbacks> callbacks,
    Consumer<UnfitRegistryException> refusals)
    implements RegistrarObserver {
  /** For a registrar without an elector. */
  public static RegistrarHost none(Setup setup, KnownRecords known) {
    return new RegistrarHost(setup, known, new CompletableFuture<>(), why -> {});
  }
}
