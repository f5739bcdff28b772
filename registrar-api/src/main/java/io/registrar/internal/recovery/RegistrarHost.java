package io.registrar.internal.recovery;

import io.registrar.RegistrarObserver;
import io.registrar.internal.outcome.Callbacks;
import java.util.concurrent.CompletableFuture;

/**
 * An elector's part in one registrar. No promised signature may name these types, so they reach
 * {@code Registrar.recover} as the observer in its options.
 *
 * @param callbacks completes with the thread that answers the new registrar's callers
 */
public record RegistrarHost(Setup setup, KnownRecords known, CompletableFuture<Callbacks> callbacks)
    implements RegistrarObserver {}
