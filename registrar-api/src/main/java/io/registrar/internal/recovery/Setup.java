package io.registrar.internal.recovery;

import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.watch.internal.LatestRegistry;

/**
 * The options, and what goes with them inside the library.
 *
 * @param newestLevel the highest feature level that this master may lead
 * @param latest learns of every state that this master reads or commits
 * @param observer gets the registrar's events, in place of the options' own
 */
public record Setup(
    RegistrarOptions options, int newestLevel, LatestRegistry latest, RegistrarObserver observer) {}
